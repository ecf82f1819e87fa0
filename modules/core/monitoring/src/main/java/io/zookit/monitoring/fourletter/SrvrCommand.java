package io.zookit.monitoring.fourletter;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@code srvr} command, which summarizes the server statistics, and {@code stat}, which also lists the connections. */
final class SrvrCommand {
    private SrvrCommand() {}

    static Stream<String> srvr(ServerFacts facts) {
        return Stream.of(head(facts), numbers(facts));
    }

    static Stream<String> stat(ServerFacts facts) {
        Stream<String> version = Stream.of(head(facts) + "Clients:\n");
        Stream<String> numbers = Stream.of("\n").map(empty -> empty + numbers(facts));
        return Stream.concat(version, Stream.concat(facts.connections().map(ConnectionFacts::brief), numbers));
    }

    private static String head(ServerFacts facts) {
        String readOnly = facts.readsOnly() ? "READ-ONLY mode; serving only read-only clients\n" : "";
        return "Zookeeper version: " + facts.version() + "\n" + readOnly;
    }

    private static String numbers(ServerFacts facts) {
        ServerFacts.Latency latency = facts.latency();
        return "Latency min/avg/max: " + latency.min() + "/" + TextFormats.decimal(latency.average()) + "/"
                + latency.max()
                + "\nReceived: " + facts.received()
                + "\nSent: " + facts.sent()
                + "\nConnections: " + facts.connectionCount()
                + "\nOutstanding: " + facts.outstanding()
                + "\nZxid: 0x" + Long.toHexString(facts.lastZxid())
                + "\nMode: " + facts.mode()
                + "\nNode count: " + facts.nodeCount() + "\n" + proposals(facts.proposalSizes())
                + log(facts.logHangsMillis());
    }

    /** Formats the line for a stalled log, if any. It comes last because tools parse the other lines by position. */
    private static String log(long hangsMillis) {
        return hangsMillis == 0 ? "" : "Log hangs for: " + hangsMillis + " ms\n";
    }

    private static String proposals(ServerFacts.@Nullable ProposalSizes sizes) {
        return sizes == null
                ? ""
                : "Proposal sizes last/min/max: " + sizes.last() + "/" + sizes.min() + "/" + sizes.max() + "\n";
    }
}
