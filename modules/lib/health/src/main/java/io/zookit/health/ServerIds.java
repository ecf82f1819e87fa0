package io.zookit.health;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Release;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.Network;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes servers that have the same id. Several addresses may lead to one server, and a clone or the other side of a split brain may
 * use the id of a member. The member is the server that the membership describes, whichever of them serves.
 */
final class ServerIds {
    private ServerIds() {}

    /** Returns one observation for each server, in the order of the ids. A member precedes the other servers with its id. */
    static List<Observation> distinct(List<Observation> all, @Nullable EnsembleConfig config) {
        Observation leader = Assessment.leader(all).orElse(null);
        List<Observation> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparing((Observation seen) -> Objects.requireNonNullElse(seen.id(), Long.MAX_VALUE))
                .thenComparing(seen -> !seen.responded())
                .thenComparing(seen -> !seen.equals(leader))
                .thenComparing(seen -> config != null && seen.report().hasOtherAddressThan(config))
                .thenComparing(seen -> !seen.report().has(Note.LISTED_HOST))
                .thenComparing(seen -> !seen.serves()));
        List<Observation> servers = new ArrayList<>();
        for (Observation seen : sorted) {
            if (seen.id() == null
                    || servers.stream()
                            .noneMatch(kept -> Objects.equals(kept.id(), seen.id()) && !areDifferent(kept, seen))) {
                servers.add(seen);
            }
        }
        return servers;
    }

    /**
     * Returns one observation for each member that runs standalone, in place of the standalone server and the member whose election port is
     * closed. It is leaderless, because it serves no client of the ensemble.
     */
    static List<Observation> withStandaloneMembers(List<Observation> all) {
        List<Observation> merged = new ArrayList<>(all);
        for (Observation seen : all) {
            if (seen.hasRole(Role.STANDALONE) && seen.id() == null) {
                merged.stream()
                        .filter(member -> member.id() != null
                                && (member.hasRole(Role.STANDALONE)
                                        ? isSameServer(member, seen)
                                        : member.state() == MemberState.DOWN
                                                && member.address() == null
                                                && Objects.equals(
                                                        member.id(),
                                                        seen.report().data().formerId())))
                        .findFirst()
                        .ifPresent(member -> {
                            merged.remove(seen);
                            merged.set(merged.indexOf(member), seen.withId(member.id()));
                        });
            }
        }
        merged.replaceAll(seen -> seen.hasRole(Role.STANDALONE) && seen.id() != null
                ? new Observation(
                        seen.id(), seen.address(), MemberState.LEADERLESS, null, seen.certificateFault(), seen.report())
                : seen);
        return merged;
    }

    private static boolean isSameServer(Observation first, Observation second) {
        String instance = first.report().software().instance();
        return Objects.equals(first.address(), second.address())
                || (instance != null
                        && instance.equals(second.report().software().instance()));
    }

    /** Takes the id from each of the {@link #distinct} servers that is not the member with that id. */
    static List<Observation> withUniqueIds(List<Observation> servers) {
        Set<Long> ids = new HashSet<>();
        List<Observation> unique = new ArrayList<>();
        for (Observation seen : servers) {
            Long id = seen.id();
            unique.add(id == null || ids.add(id) ? seen : seen.asDuplicate());
        }
        return unique;
    }

    /** Returns whether two observations show different servers with the same id. */
    static boolean areDifferent(Observation first, Observation second) {
        if (first.id() == null
                || !Objects.equals(first.id(), second.id())
                || !first.responded()
                || !second.responded()) {
            return false;
        }
        MemberStatus one = first.report();
        MemberStatus other = second.report();
        if (Objects.equals(first.address(), second.address())) {
            return false;
        } else if (one.software().release() == Release.CURRENT
                && other.software().release() == Release.CURRENT) {
            return !Objects.equals(one.software().instance(), other.software().instance());
        }
        // ZooKeeper and earlier releases report no instance, but one server cannot be in two of these states.
        return one.hasOtherLinesThan(other)
                || (first.serves() && second.awaitsOperator())
                || (second.serves() && first.awaitsOperator());
    }

    /** Records whether a server that shares its id runs on the host that the membership lists. Blocks. */
    static Observation checkHost(
            Observation seen, List<Observation> all, @Nullable EnsembleConfig config, Network network) {
        ServerLine listed =
                config == null || seen.id() == null ? null : config.servers().get(seen.id());
        Endpoint address = seen.address();
        if (listed == null || address == null || all.stream().noneMatch(other -> areDifferent(seen, other))) {
            return seen;
        }
        List<String> hosts = network.resolve(listed.electionAddress().host());
        return Collections.disjoint(hosts, network.resolve(address.host())) ? seen : seen.with(Note.LISTED_HOST);
    }
}
