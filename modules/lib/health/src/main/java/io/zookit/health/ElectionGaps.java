package io.zookit.health;

import io.zookit.memberstatus.Election;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the list of recent elections may lack. A member keeps its records in memory, and often only one member has seen an outage.
 *
 * @param beforeMillis the time before which a member has forgotten its records, in milliseconds since 1970, or {@code null} if none has
 * @param unreported the ids of the members that have reported no records, for example because they are down
 */
public record ElectionGaps(@Nullable Long beforeMillis, List<Long> unreported) {
    private static final long FIRST_EPOCH = 1;

    /** Finds the gaps in the members' records. */
    public static ElectionGaps of(List<EnsembleStatus.Member> members) {
        Long beforeMillis = null;
        List<Long> unreported = new ArrayList<>();
        for (EnsembleStatus.Member member : members) {
            List<Election> records = member.report().details().elections();
            Long id = member.id();
            if (records.isEmpty()) {
                if (id != null) {
                    unreported.add(id);
                }
            } else if (!isFirstOfEnsemble(records.getFirst())) {
                long startMillis = records.getFirst().startMillis();
                beforeMillis = beforeMillis == null ? startMillis : Math.max(beforeMillis, startMillis);
            }
        }
        return new ElectionGaps(beforeMillis, List.copyOf(unreported));
    }

    private static boolean isFirstOfEnsemble(Election election) {
        Election.Result result = election.result();
        return result != null && result.epoch() <= FIRST_EPOCH;
    }
}
