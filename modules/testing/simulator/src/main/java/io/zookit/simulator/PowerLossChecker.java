package io.zookit.simulator;

import io.zookit.model.Zxid;
import io.zookit.replication.StoredMembership;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.Quorum;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates power loss on copies of the disks, without affecting the run. After one server crashes, it must restart
 * with everything that it reported as durable (invariants L7, I8 and I22). After all servers crash, any server that a
 * quorum could elect must have every committed transaction (invariant I11).
 *
 * <p>A run does this every 64 steps.
 */
final class PowerLossChecker {
    private static final int ALL_EVERY = 8;

    private final World world;
    private final RandomStream random;
    private long forks;
    private long recoveries;

    PowerLossChecker(World world) {
        this.world = world;
        random = world.random.named("forks");
    }

    long recoveries() {
        return recoveries;
    }

    void next() {
        forks++;
        if (forks % ALL_EVERY == 0) {
            all();
        } else if (forks % ALL_EVERY == ALL_EVERY / 2) {
            recoveries++;
            random.of(world.servers).damage(mode(), random);
        } else {
            one(random.of(world.servers));
        }
    }

    private CrashMode mode() {
        return random.below(8) == 0 ? CrashMode.LOSES_ALL : CrashMode.ADVERSARIAL;
    }

    private StoredDataView one(SimulatedServer server) {
        recoveries++;
        StoredDataView left = server.afterCrash(mode(), random);
        Epochs epochs = left.epochs();
        if (epochs.accepted() < epochs.current()) {
            throw new Violation("I8", "after a loss of power server " + server.id() + " has " + epochs);
        }
        ServerProcess process = server.process();
        if (process != null && left.lastZxid() < process.promisedZxid() && !left.awaitsRepair()) {
            throw server.breaks(
                    "I8",
                    "reported " + Zxid.text(process.promisedZxid()) + " as durable, and a loss of power leaves "
                            + Zxid.text(left.lastZxid()));
        }
        return left;
    }

    /** Simulates power loss on all servers. */
    void all() {
        Map<Long, StoredDataView> voters = new TreeMap<>();
        for (SimulatedServer server : world.servers) {
            StoredDataView left = one(server);
            if (server.votesWith(left)) {
                voters.put(server.id(), left);
            }
        }
        List<StoredTxn> committed = world.checkers.history().txns();
        if (!committed.isEmpty()) {
            StoredTxn last = committed.get(committed.size() - 1);
            voters.forEach((id, left) -> {
                if (!left.holds(last)) {
                    mustNotBeElected(id, left, voters, last);
                }
            });
        }
    }

    /**
     * Checks that a candidate that lacks a committed transaction cannot be elected. A voter could support the candidate
     * if neither its history nor its membership is newer than the candidate's. (A server reports a newer membership in
     * its votes, and a leader with an older membership rejects that server.) These voters must not form a quorum. If
     * the candidate has a pending reconfiguration, a quorum must cover both its current and its proposed membership.
     */
    private void mustNotBeElected(
            long id, StoredDataView candidate, Map<Long, StoredDataView> voters, StoredTxn missing) {
        StoredMembership.Startup members = candidate.members(world.server(id).settings());
        Membership counts = members.active();
        Membership undecided = members.undecided();
        Set<Long> followers = new TreeSet<>();
        voters.forEach((other, left) -> {
            long version = left.members(world.server(other).settings()).active().version();
            if (!isBetter(left, candidate) && version <= counts.version()) {
                followers.add(other);
            }
        });
        boolean mayLead = counts.isVoter(id) || (undecided != null && undecided.isVoter(id));
        Quorum enough = undecided == null ? counts.quorum() : new Quorum.Both(counts.quorum(), undecided.quorum());
        if (mayLead
                && MembershipRules.requiredQuorum(enough, counts.toText(), members.known())
                        .contains(followers)) {
            throw new Violation(
                    "I11",
                    "after a loss of all power the servers " + followers + " could elect " + id + ", which is without "
                            + Zxid.text(missing.zxid()));
        }
    }

    private static boolean isBetter(StoredDataView one, StoredDataView other) {
        int byEpoch = Long.compare(epoch(one), epoch(other));
        return byEpoch != 0 ? byEpoch > 0 : one.lastZxid() > other.lastZxid();
    }

    private static long epoch(StoredDataView storage) {
        return Math.max(storage.epochs().current(), Zxid.epoch(storage.lastZxid()));
    }
}
