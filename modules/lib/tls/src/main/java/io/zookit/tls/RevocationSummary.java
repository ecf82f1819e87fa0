package io.zookit.tls;

import io.zookit.spi.PluginContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Identifies the certificates that a port treats as revoked, so that {@code status} can compare the members.
 *
 * @param count their number
 * @param fingerprint a hash of them, which a {@code double} holds exactly
 */
public record RevocationSummary(long count, long fingerprint) {
    private static final long FINGERPRINT_MASK = (1L << 48) - 1;

    /** Returns empty for a port without files. Of separate stores for each direction, the first verifies the incoming connections. */
    static Optional<RevocationSummary> of(List<RevocationFile> files) {
        return files.stream()
                .findFirst()
                .map(incoming -> new RevocationSummary(
                        incoming.size(),
                        (incoming.fingerprint() * 31
                                        + files.get(files.size() - 1).fingerprint())
                                & FINGERPRINT_MASK));
    }

    /**
     * Passes the summary of a port to the server, which does not export these values as metrics.
     *
     * @param port {@code client} or {@code quorum}
     */
    public static void register(PluginContext context, String port, Supplier<Optional<RevocationSummary>> summary) {
        context.measure(
                port + "_revocations",
                () -> summary.get().map(each -> (double) each.count).orElse(Double.NaN));
        context.measure(
                port + "_revocations_fingerprint",
                () -> summary.get().map(each -> (double) each.fingerprint).orElse(Double.NaN));
    }
}
