package io.zookit.simulator.keeper;

import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/** The header of one operation of a multi or multiRead, in a request or a response. */
record PartHeader(int type, boolean done, int error) {
    static final PartHeader END = new PartHeader(-1, true, -1);

    static PartHeader read(JuteReader reader) {
        return new PartHeader(reader.readInt(), reader.readBoolean(), reader.readInt());
    }

    void write(JuteWriter writer) {
        writer.writeInt(type);
        writer.writeBoolean(done);
        writer.writeInt(error);
    }
}
