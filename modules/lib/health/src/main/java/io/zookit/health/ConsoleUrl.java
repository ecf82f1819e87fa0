package io.zookit.health;

import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.ServerLine;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Derives the URL of a member's console from the address on which it listens. */
final class ConsoleUrl {
    private ConsoleUrl() {}

    /**
     * Returns empty unless the URL leads to this member from the other members' hosts.
     *
     * @param line the member's server line, or {@code null} if it is not known
     */
    static Optional<String> of(MemberStatus report, @Nullable ServerLine line) {
        MemberStatus.Console console = report.details().console();
        if (line == null || console == null) {
            return Optional.empty();
        }
        return Optional.of(console.address())
                .map(line::reachable)
                .filter(address -> address.host().matches("[\\w.:-]+") && !address.isWildcard())
                .filter(address -> !address.isLoopback() || line.quorumAddress().isLoopback())
                .map(address -> (console.secure() ? "https://" : "http://") + address + "/console");
    }
}
