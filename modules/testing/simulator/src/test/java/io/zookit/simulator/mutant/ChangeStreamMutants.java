package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that resume a change stream incorrectly. */
final class ChangeStreamMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.STREAM_AHEAD_OF_ITS_SERVER_GOES_LIVE,
            List.of(new Edit("client", "ChangeStream", "onResponse(requests.sync(path), this::synced);", "live();")),
            Mutant.STREAM_TAKES_LAG_FOR_ANOTHER_HISTORY,
            List.of(new Edit(
                    "client", "ChangeStream", "onResponse(requests.sync(path), this::synced);", "startOver();")),
            Mutant.CHANGES_REPLAYED_AFTER_A_SKIPPED_ZXID,
            List.of(new Edit("tree", "RecentChanges", "gaps.addLast(new Gap(lastZxid, zxid));", "")));

    private ChangeStreamMutants() {}

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }
}
