package io.zookit.health;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.Network;
import io.zookit.memberstatus.ProbeException;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.ServerLine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares each voter's server lines with the ensemble's. A voter with other lines may be unable to elect the next leader. */
public final class ServerLineCheck {
    private ServerLineCheck() {}

    /** Returns the leader's membership. If that may be outdated, the verified one of a follower replaces it. */
    static Optional<EnsembleConfig> reference(Observation leader, List<Observation> all) {
        Optional<EnsembleConfig> reported = leader.report().config();
        long version = reported.map(EnsembleConfig::version).orElse(0L);
        return leader.report()
                .verifiedConfig()
                .or(() -> reported.flatMap(unverified -> all.stream()
                        .filter(server -> server.hasRole(Role.FOLLOWER))
                        .flatMap(server -> server.report().verifiedConfig().stream())
                        .filter(config -> config.version() == 0 || config.version() >= version)
                        .findFirst()))
                .or(() -> reported);
    }

    /** Returns the differences of a voter. One with another version is not compared, because votes spread the newer membership. */
    public static List<String> differences(
            Member member, @Nullable MemberStatus leader, @Nullable EnsembleConfig reference) {
        EnsembleConfig own = member.report().verifiedConfig().orElse(null);
        if (!member.voter()
                || own == null
                || reference == null
                || (own.version() != 0 && own.version() != reference.version())) {
            return List.of();
        }
        // A follower evidently reaches its leader.
        own = withHostOf(reference, leader == null ? null : leader.id(), own);
        if (member.report().has(Note.HOST_ALIAS)) {
            own = withHostOf(reference, member.id(), own);
        }
        return MembershipDifferences.between(own.voterLines(), reference.voterLines());
    }

    /** Takes one line from the reference, if only its host differs. */
    private static EnsembleConfig withHostOf(EnsembleConfig reference, @Nullable Long id, EnsembleConfig own) {
        ServerLine ours = id == null ? null : own.servers().get(id);
        ServerLine theirs = id == null ? null : reference.servers().get(id);
        return ours != null
                        && theirs != null
                        && ours.voter() == theirs.voter()
                        && ours.electionAddress().port()
                                == theirs.electionAddress().port()
                        && ours.quorumAddress().port() == theirs.quorumAddress().port()
                ? own.with(theirs)
                : own;
    }

    /** Checks the address that the peers use for a member that names itself differently, as it does behind NAT. Blocks. */
    static Observation checkAlias(Observation server, @Nullable EnsembleConfig reference, Network network) {
        Long id = server.id();
        ServerLine referenceLine =
                id == null || reference == null ? null : reference.servers().get(id);
        // There is nothing to check unless the member's own line has another election address, which is not the
        // wildcard.
        if (referenceLine == null
                || server.report()
                        .verifiedConfig()
                        .map(own -> own.servers().get(referenceLine.id()))
                        .map(ServerLine::electionAddress)
                        .filter(own -> !own.isWildcard() && !own.equals(referenceLine.electionAddress()))
                        .isEmpty()) {
            return server;
        }
        try {
            network.connect(referenceLine.electionAddress());
            return server.with(Note.HOST_ALIAS);
        } catch (ProbeException unreachable) {
            // The difference is then reported.
            return server;
        }
    }

    /** Returns a note for a serving voter whose lines are unknown, unless the members have agreed on a version. */
    static @Nullable String note(Observation voter, @Nullable EnsembleConfig reference) {
        boolean isUnchecked = reference != null
                && reference.version() == 0
                && voter.serves()
                && voter.report().verifiedConfig().isEmpty();
        // Apache ZooKeeper, which reports no epoch, returns its lines for conf.
        String command = voter.report().epoch() != null ? MemberStatus.COMMAND : "conf";
        return isUnchecked
                ? "its server.N entries were not checked; add " + command + " to its 4lw.commands.whitelist"
                : null;
    }
}
