package io.zookit.consensus.zab;

import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.MembershipFormatException;
import io.zookit.zab.membership.Membership;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects misconfigured servers by comparing the membership in their votes with this server's. If two memberships have
 * the same version but different contents, the servers were configured differently and could form separate quorums. A
 * mismatch is logged once for each server, and again if that server's configuration changes. Not thread-safe; used only
 * by the event loop.
 */
final class MemberComparison {
    private final Consumer<String> errorLog;

    /** The last message about each server. The text of its votes also has comments that change with its state. */
    private final Map<Long, String> logged = new HashMap<>();

    MemberComparison(Consumer<String> errorLog) {
        this.errorLog = errorLog;
    }

    /** Checks the membership in a vote. Votes from non-members are skipped, since they may have any membership. */
    void compare(Membership ours, long serverId, byte @Nullable [] config) {
        if (config == null || ours.member(serverId) == null) {
            return;
        }
        try {
            Membership theirs = Membership.parse(config);
            List<String> differences = MembershipDifferences.between(ours.toText(), theirs.toText());
            if (differences.isEmpty()) {
                logged.remove(serverId);
            } else if (theirs.version() == ours.version()) {
                logOnce(
                        serverId,
                        "Membership configuration of server " + serverId + " differs from this server's: "
                                + String.join("; ", differences)
                                + ". Give all servers the same server, group and weight entries");
            }
        } catch (MembershipFormatException e) {
            logOnce(serverId, "Cannot parse the membership received from server " + serverId + ": " + e.getMessage());
        }
    }

    private void logOnce(long serverId, String message) {
        if (!message.equals(logged.put(serverId, message))) {
            errorLog.accept(message);
        }
    }
}
