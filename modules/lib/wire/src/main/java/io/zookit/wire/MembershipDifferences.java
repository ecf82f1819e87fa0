package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the server, group and weight lines of two memberships. */
public final class MembershipDifferences {
    private MembershipDifferences() {}

    /** Lists the differences that affect a quorum. Client addresses may differ between servers and are ignored. */
    public static List<String> between(MembershipText ours, MembershipText theirs) {
        List<String> differences = new ArrayList<>();
        Set<Long> ids = new TreeSet<>(ours.servers().keySet());
        ids.addAll(theirs.servers().keySet());
        for (long id : ids) {
            String here = describe(ours.servers().get(id));
            String there = describe(theirs.servers().get(id));
            if (!agree(ours.servers().get(id), theirs.servers().get(id))) {
                differences.add("server." + id + " is " + here + " here and " + there + " there");
            }
        }
        boolean grouped = !ours.groups().isEmpty() || !theirs.groups().isEmpty();
        if (grouped && !ours.quorum().equals(theirs.quorum()) && ours.voters().equals(theirs.voters())) {
            differences.add("the groups or weights differ");
        }
        return differences;
    }

    /** Like {@link #between}, and also compares the client port of one server if both memberships name it. */
    public static List<String> forServer(long serverId, MembershipText ours, MembershipText theirs) {
        List<String> differences = between(ours, theirs);
        int here = clientPort(ours.servers().get(serverId));
        int there = clientPort(theirs.servers().get(serverId));
        if (here != there && here != 0 && there != 0) {
            differences.add("the client port of server." + serverId + " is " + here + " here and " + there + " there");
        }
        return differences;
    }

    private static int clientPort(@Nullable ServerLine line) {
        return line == null ? 0 : line.clientBinding().map(Endpoint::port).orElse(0);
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

    /**
     * Returns whether two addresses are equal, or differ only in a wildcard host. A member may have a wildcard in its own line, in order to listen on
     * all addresses.
     */
    private static boolean agree(ServerLine.Address one, ServerLine.Address other) {
        return one.quorumPort() == other.quorumPort()
                && one.electionPort() == other.electionPort()
                && (one.host().equalsIgnoreCase(other.host())
                        || one.quorum().isWildcard()
                        || other.quorum().isWildcard());
    }

    private static String describe(@Nullable ServerLine member) {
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
