package io.zookit.operation;

import io.zookit.model.Check;
import io.zookit.model.Stat;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteWriter;

/** Writes a response that consists of the znode's stat after the change. */
final class StatReply {
    private StatReply() {}

    static void write(Outcome outcome, JuteWriter response) {
        Stat stat = outcome.stat();
        Check.state(stat != null, "a change was applied without a stat to answer with");
        if (stat != null) {
            response.writeStat(stat);
        }
    }
}
