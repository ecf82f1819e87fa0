package io.zookit.consensus.zab;

import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.Membership;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
            List<String> differences = differences(ours, theirs);
            if (differences.isEmpty()) {
                logged.remove(serverId);
            } else if (theirs.version() == ours.version()) {
                logOnce(
                        serverId,
                        "Membership configuration of server " + serverId + " differs from this server's: "
                                + String.join("; ", differences)
                                + ". Give all servers the same server, group and weight lines");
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

    /** Lists the differences that affect a quorum. Client addresses may differ between servers and are ignored. */
    static List<String> differences(Membership ours, Membership theirs) {
        List<String> differences = new ArrayList<>();
        Set<Long> ids = new TreeSet<>(ours.members().keySet());
        ids.addAll(theirs.members().keySet());
        for (long id : ids) {
            String here = shown(ours.member(id));
            String there = shown(theirs.member(id));
            if (!agree(ours.member(id), theirs.member(id))) {
                differences.add("server." + id + " is " + here + " here and " + there + " there");
            }
        }
        boolean grouped = !ours.groups().isEmpty() || !theirs.groups().isEmpty();
        if (grouped && !ours.quorum().equals(theirs.quorum()) && ours.voters().equals(theirs.voters())) {
            differences.add("the groups or weights differ");
        }
        return differences;
    }

    private static boolean agree(@Nullable ServerLine here, @Nullable ServerLine there) {
        return here != null
                && there != null
                && here.voter() == there.voter()
                && covers(here, there)
                && covers(there, here);
    }

    /** Ignores the order of the addresses, because Apache ZooKeeper sorts them. */
    private static boolean covers(ServerLine one, ServerLine other) {
        return other.addresses().stream()
                .allMatch(wanted -> one.addresses().stream().anyMatch(address -> agree(address, wanted)));
    }

    /** A member may have a wildcard in its own line, in order to listen on all addresses. */
    private static boolean agree(ServerLine.Address one, ServerLine.Address other) {
        return one.quorumPort() == other.quorumPort()
                && one.electionPort() == other.electionPort()
                && (one.host().equalsIgnoreCase(other.host())
                        || one.quorum().isWildcard()
                        || other.quorum().isWildcard());
    }

    private static String shown(@Nullable ServerLine member) {
        if (member == null) {
            return "missing";
        }
        List<String> addresses = new ArrayList<>();
        for (ServerLine.Address address : member.addresses()) {
            addresses.add(address.host() + ":" + address.quorumPort() + ":" + address.electionPort());
        }
        return String.join("|", addresses) + (member.voter() ? "" : ":observer");
    }
}
