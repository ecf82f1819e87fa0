package io.zookit.tls;

import io.zookit.spi.PluginContext;
import io.zookit.spi.StatusFact;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Identifies the certificates that a port treats as revoked, so that {@code status} can compare the members.
 *
 * @param count their number
 * @param fingerprint a hash of them. It has 48 bits, like that of earlier releases
 */
public record RevocationSummary(long count, long fingerprint) {
    private static final long FINGERPRINT_MASK = (1L << 48) - 1;

    /** Returns empty for a port without files. Of separate stores for each direction, the first verifies the incoming connections. */
    static Optional<RevocationSummary> of(List<RevocationFile> files) {
        return files.stream()
                .findFirst()
                .map(incoming -> new RevocationSummary(
                        incoming.size(),
                        (incoming.fingerprint() * 31 + files.getLast().fingerprint()) & FINGERPRINT_MASK));
    }

    /** Adds the summary of a port to the server's status. */
    public static void register(
            PluginContext context, StatusFact.Port port, Supplier<Optional<RevocationSummary>> summary) {
        context.statusFact(
                () -> summary.get().map(each -> new StatusFact.Revocations(port, each.count, each.fingerprint)));
    }
}
