package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that move sessions incorrectly. */
public final class GatewayMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.ofEntries(
            Map.entry(
                    Mutant.RELAY_REPEATS_DELIVERED_EVENTS,
                    List.of(new Edit("relay", "ConnectionState", "return false;", "return true;"))),
            Map.entry(
                    Mutant.RELAY_CURSOR_PASSES_A_PARTIAL_TRANSACTION,
                    List.of(new Edit("relay", "ConnectionState", "advance(zxid - 1);", "advance(zxid);"))),
            Map.entry(
                    Mutant.RELAY_RESTORES_NO_WATCHES,
                    List.of(new Edit("relay", "ConnectionState", "watches.restore(member);", ""))),
            Map.entry(
                    Mutant.RELAY_ANSWERS_PINGS,
                    List.of(new Edit(
                            "relay",
                            "SessionRelay",
                            "Request request = Request.of(frame, now);",
                            "if (Request.of(frame, now).is(io.zookit.model.OpCode.PING)) { effects.sendToClient(java.nio.ByteBuffer.allocate(20)"
                                    + ".putInt(16).putInt(Xid.PING).array()); return; }"
                                    + " Request request = Request.of(frame, now);"))),
            Map.entry(
                    Mutant.MOVE_IGNORES_A_NEWER_CONNECTION,
                    List.of(new Edit("session-moves", "MoveHistory", "MoveRecords.supersedes(other, token)", "false"))),
            Map.entry(
                    Mutant.MOVE_EXECUTES_A_WRITE_AGAIN,
                    List.of(new Edit("session-moves", "MoveHistory", "cxid == RelayConnect.cxid(cxid)", "false"))),
            Map.entry(
                    Mutant.MOVE_REPLAYS_NO_EVENTS,
                    List.of(new Edit("operation", "WatchReplay", "fire(change, access);", ""))),
            Map.entry(
                    Mutant.RELAY_HIDES_A_DELIBERATE_CLOSE,
                    List.of(new Edit(
                            "relay",
                            "SessionRelay",
                            "RelayNotice.Kind.CLOSE && expectsClose",
                            "RelayNotice.Kind.CLOSE"))),
            Map.entry(
                    Mutant.UNTRUSTED_GATEWAY_FORWARDS_A_CLIENT,
                    List.of(new Edit(
                            "session-moves", "GatewayAdmission", "trust.trusts(identities, schemes)", "true"))),
            Map.entry(
                    Mutant.FORWARDED_CLIENT_HAS_THE_GATEWAYS_IDENTITY,
                    List.of(new Edit(
                            "pipeline",
                            "AcceptStage",
                            "placed.replacePeer(peer);",
                            "placed.replacePeer(peer); if (peer != null) { return null; }"))),
            Map.entry(
                    Mutant.MOVE_TAKES_AN_UNKNOWN_WRITE_FOR_UNEXECUTED,
                    List.of(new Edit("relay", "ConnectionState", "requests.hasWrites()", "false"))),
            Map.entry(
                    Mutant.MOVE_REPEATS_A_READ_IN_THE_PRESENT,
                    List.of(new Edit(
                            "session-moves",
                            "EarlierTree",
                            "return version == null ?",
                            "return version == null || version.zxid() > 0 ?"))),
            Map.entry(
                    Mutant.MOVE_REPEATS_A_LISTING_IN_THE_PRESENT,
                    List.of(new Edit("session-moves", "EarlierTree", "changedIn(asParent(path));", "Map.of();"))),
            Map.entry(
                    Mutant.MOVE_IGNORES_A_MISSING_EXTENSION,
                    List.of(new Edit(
                            "session-moves", "RelayMoves", "!member.extensions().extendsMultiRead()", "false"))),
            Map.entry(
                    Mutant.RELAY_RENEWS_A_FROZEN_CLIENT,
                    List.of(new Edit(
                            "relay",
                            "SessionRelay",
                            "stream.state().notice(notice);",
                            "stream.state().notice(notice); clientActive(now);"))),
            Map.entry(
                    Mutant.RELAY_SERIALIZES_WRITES_BEHIND_READS,
                    List.of(new Edit(
                            "relay",
                            "Request",
                            "repeatable && !hasServerPath(frame)",
                            "!hasServerPath(frame) && (standard == OpCode.GET_DATA || standard == OpCode.EXISTS)"))),
            Map.entry(
                    Mutant.RELAY_GIVES_UP_A_USABLE_CONNECTION,
                    List.of(new Edit("relay", "SessionRelay", "hasMember() && !deferred.isClosed()", "false"))));

    private GatewayMutants() {}

    /** Returns whether a mutant is detected only by seeds with gateways. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
