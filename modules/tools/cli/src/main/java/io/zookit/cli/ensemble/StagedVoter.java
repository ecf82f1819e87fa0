package io.zookit.cli.ensemble;

import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.wire.ServerLine;
import java.util.HashMap;
import java.util.Map;

/**
 * The intermediate step for a new voter that must acknowledge its own promotion. An observer acknowledges nothing, and quorum TLS
 * keeps out a server that is not a member. As a voter with weight 0, it follows the leader without changing the quorum.
 */
final class StagedVoter {
    /** Weights need a group. This id identifies the step, so that a later command can complete or undo it. */
    private static final long GROUP = Integer.MAX_VALUE;

    private StagedVoter() {}

    /** Returns the membership in which an observer is staged. */
    static EnsembleConfig stage(EnsembleConfig config, ServerLine observer) {
        EnsembleConfig staged = config.with(observer.withVote(true)).withGroup(observer.id(), GROUP, 0);
        if (config.groups().isEmpty()) {
            for (long voter : config.voters()) {
                staged = staged.withGroup(voter, GROUP, 1);
            }
        }
        return staged;
    }

    /** Reverses {@link #stage}. Any other membership stays as it is. */
    static EnsembleConfig unstage(EnsembleConfig config) {
        EnsembleConfig plain = config;
        Map<Long, Long> groups = new HashMap<>(config.groups());
        Map<Long, Long> weights = new HashMap<>(config.weights());
        for (ServerLine line : config.servers().values()) {
            if (groups.remove(line.id(), GROUP)) {
                weights.remove(line.id());
                plain = plain.with(line.withVote(config.weight(line.id()) > 0));
            }
        }
        return new EnsembleConfig(plain.servers(), groups, weights, config.version());
    }
}
