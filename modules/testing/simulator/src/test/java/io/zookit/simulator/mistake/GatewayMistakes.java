package io.zookit.simulator.mistake;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that move sessions incorrectly. */
public final class GatewayMistakes {
    private static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.RELAY_SENDS_A_WRITE_BEHIND_A_READ,
            List.of(new Edit("relay", "RequestQueue", "last.kind() == Kind.WRITE && ", "")),
            Mutant.RELAY_REPEATS_DELIVERED_EVENTS,
            List.of(new Edit("relay", "ConnectionState", "return false;", "return true;")),
            Mutant.RELAY_CURSOR_PASSES_A_PARTIAL_TRANSACTION,
            List.of(new Edit("relay", "ConnectionState", "advance(zxid - 1);", "advance(zxid);")),
            Mutant.RELAY_RESTORES_NO_WATCHES,
            List.of(new Edit("relay", "ConnectionState", "watches.restore(member);", "")),
            Mutant.RELAY_ANSWERS_PINGS,
            List.of(new Edit(
                    "relay",
                    "SessionRelay",
                    "requests.add(Request.of(frame, now), connect().timeoutMillis());",
                    "if (Request.of(frame, now).is(OpCode.PING)) { effects.sendToClient(java.nio.ByteBuffer.allocate(20)"
                            + ".putInt(16).putInt(Xid.PING).array()); return; }"
                            + " requests.add(Request.of(frame, now), connect().timeoutMillis());")),
            Mutant.MOVE_IGNORES_A_NEWER_CONNECTION,
            List.of(new Edit("pipeline", "MoveHistory", "MoveRecords.supersedes(other, token)", "false")),
            Mutant.MOVE_EXECUTES_A_WRITE_AGAIN,
            List.of(new Edit("pipeline", "MoveHistory", "cxid == RelayConnect.cxid(cxid)", "false")),
            Mutant.MOVE_REPLAYS_NO_EVENTS,
            List.of(new Edit("operation", "WatchReplay", "fire(change, access);", "")),
            Mutant.MOVE_REPLAYS_UNREADABLE_EVENTS,
            List.of(new Edit(
                    "operation", "WatchReplay", "access.allows(acl, Permissions.READ, client.identities())", "true")));

    private GatewayMistakes() {}

    /** Returns whether a mutant is detected only by seeds with gateways. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
