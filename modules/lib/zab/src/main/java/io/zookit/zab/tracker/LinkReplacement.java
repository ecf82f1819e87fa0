package io.zookit.zab.tracker;

import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides between two links with the same server id. A server that has moved or restarted has left its old link, which may still
 * appear open. A cloned server has not, and the two would disconnect each other forever. The new link therefore waits until the old
 * one has responded to a ping, has closed, or has been silent for a timeout. Only a serving learner responds to pings, so any other
 * is replaced at once.
 */
public final class LinkReplacement {
    private record Probe(Learner old, long ping, long deadlineMillis, Runnable admission) {}

    private final NodeClock clock;
    private final ZabEffects effects;
    private final Learners learners;

    /** The probes, by the new link that waits for each. */
    private final Map<Learner, Probe> probes = new LinkedHashMap<>();

    public LinkReplacement(NodeClock clock, ZabEffects effects, Learners learners) {
        this.clock = clock;
        this.effects = effects;
        this.learners = learners;
    }

    /**
     * Returns whether a new link must wait, because a learner with its server id is serving.
     *
     * @param pingZxid the zxid of a ping
     * @param admission handles the link's first message again, once that learner is gone
     */
    public boolean defers(Learner next, long serverId, long pingZxid, int timeoutMillis, Runnable admission) {
        for (Learner old : learners.all()) {
            if (serverId >= 0 && old.serverId() == serverId && old.step() == Learner.Step.SERVING) {
                probes.putIfAbsent(
                        next, new Probe(old, old.ping(pingZxid), clock.nowMillis() + timeoutMillis, admission));
                return true;
            }
        }
        return false;
    }

    /** Ends the probes that have a result. An admission may end the role, which drops all learners. */
    public void tick() {
        for (Learner next : List.copyOf(probes.keySet())) {
            Probe probe = probes.get(next);
            if (probe != null && clock.nowMillis() >= dueMillis(probe)) {
                probes.remove(next);
                if (isConnected(next)) {
                    decide(next, probe);
                }
            }
        }
    }

    private void decide(Learner next, Probe probe) {
        Learner old = probe.old();
        if (isConnected(old)) {
            if (old.hasAnswered(probe.ping())) {
                effects.duplicateRefused(old.serverId(), old.link(), next.link());
                learners.drop(next, "another running server has the id " + old.serverId());
                return;
            }
            effects.linkReplaced(old.serverId(), old.link(), next.link());
            learners.drop(old, Learners.RECONNECTED);
        }
        probe.admission().run();
    }

    private boolean isConnected(Learner learner) {
        return learners.get(learner.link()) != null;
    }

    private long dueMillis(Probe probe) {
        return !isConnected(probe.old()) || probe.old().hasAnswered(probe.ping())
                ? clock.nowMillis()
                : probe.deadlineMillis();
    }

    public long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (Probe probe : probes.values()) {
            next = Math.min(next, dueMillis(probe));
        }
        return next;
    }
}
