package io.zookit.monitoring.fourletter;

import io.zookit.spi.consensus.EnsembleFacts;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code mntr} command, which prints all metrics.
 *
 * <p>Each line has {@code zk_NAME}, a tab and the value. In a name that is derived from a path, each character other
 * than a letter, digit, dot, hyphen or underscore becomes an underscore, and metrics whose names become identical are
 * combined. A summary has the prefixes {@code avg_}, {@code min_}, {@code max_}, {@code cnt_} and {@code sum_}, and
 * some have {@code p50_} to {@code p999_}. Summaries cover the time since startup or the last {@code srst}.
 */
final class MntrCommand {
    private MntrCommand() {}

    static Stream<String> mntr(ServerFacts facts, RuntimeFacts runtime) {
        Stream<String> who = Stream.concat(
                Stream.of("zk_version\t" + facts.version() + "\n", "zk_server_state\t" + facts.mode() + "\n"),
                Stream.of(place(facts, runtime.ensemble())));
        Stream<String> numbers = facts.metrics(runtime).entrySet().stream()
                .map(metric -> "zk_" + metric.getKey() + "\t" + TextFormats.number(metric.getValue()) + "\n");
        return Stream.concat(who, numbers);
    }

    /**
     * Formats the lines for the server's role in the ensemble. For an observer, they include the ID of the server from
     * which it receives transactions.
     */
    private static String place(ServerFacts facts, @Nullable EnsembleFacts ensemble) {
        String state = facts.peerState();
        String text = state == null ? "" : "zk_peer_state\t" + state + "\n";
        return ensemble != null && facts.mode().equals("observer")
                ? text + "zk_observer_master_id\t" + ensemble.upstream() + "\n"
                : text;
    }
}
