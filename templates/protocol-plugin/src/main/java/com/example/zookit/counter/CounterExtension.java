package com.example.zookit.counter;

import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.RequestReader;
import java.util.Map;
import java.util.function.Function;

/** Maps opcodes to decoders. */
final class CounterExtension implements ProtocolExtension {
    static final int ADD = 700;

    /** Change the name whenever the encoding or the meaning of a write changes. */
    @Override
    public String name() {
        return "counter-1";
    }

    /** A client reads this path to find out whether all members have the extension. */
    @Override
    public Map<String, byte[]> announcements() {
        return Map.of("/extensions/" + name(), new byte[0]);
    }

    @Override
    public Map<Integer, Function<RequestReader, ExtendedRead>> reads() {
        return Map.of();
    }

    @Override
    public Map<Integer, Function<RequestReader, ExtendedWrite>> writes() {
        return Map.of(ADD, request -> new Add(request.readString(), request.readLong()));
    }
}
