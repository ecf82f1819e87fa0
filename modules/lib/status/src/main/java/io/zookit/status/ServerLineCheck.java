package io.zookit.status;

import io.zookit.status.EnsembleStatus.Member;
import io.zookit.wire.MembershipDifferences;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares each voter's server lines with the ensemble's. A voter with other lines may be unable to elect the next leader. */
final class ServerLineCheck {
    private ServerLineCheck() {}

    /** Returns the leader's membership. If that may be outdated, the verified one of a follower replaces it. */
    static Optional<EnsembleConfig> reference(Observation leader, List<Observation> all) {
        Optional<EnsembleConfig> reported = leader.report().config();
        long version = reported.map(EnsembleConfig::version).orElse(0L);
        return leader.report()
                .verifiedConfig()
                .or(() -> reported.flatMap(unverified -> all.stream()
                        .filter(seen -> seen.hasRole("follower"))
                        .flatMap(seen -> seen.report().verifiedConfig().stream())
                        .filter(config -> config.version() == 0 || config.version() >= version)
                        .findFirst()))
                .or(() -> reported);
    }

    /** Returns the differences of a voter. One with another version is not compared, because votes spread the newer membership. */
    static List<String> differences(Member member, @Nullable EnsembleConfig reference) {
        EnsembleConfig own = member.report().verifiedConfig().orElse(null);
        if (!member.voter()
                || own == null
                || reference == null
                || (own.version() != 0 && own.version() != reference.version())) {
            return List.of();
        }
        return MembershipDifferences.between(own.voterLines(), reference.voterLines());
    }

    /** Returns a note for a serving voter whose lines are unknown, unless the members have agreed on a version. */
    static @Nullable String note(Observation voter, @Nullable EnsembleConfig reference) {
        boolean isUnchecked = reference != null
                && reference.version() == 0
                && voter.serves()
                && voter.report().verifiedConfig().isEmpty();
        String command = voter.report().text(MemberStatus.Field.EPOCH) == null ? "conf" : MemberStatus.COMMAND;
        return isUnchecked
                ? "its server lines were not checked; add " + command + " to its 4lw.commands.whitelist"
                : null;
    }
}
