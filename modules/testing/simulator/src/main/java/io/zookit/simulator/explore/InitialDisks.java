package io.zookit.simulator.explore;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.StoredTxn;
import java.util.ArrayList;
import java.util.List;

/** The initial disk contents of the three servers in a model checking run. */
@SuppressWarnings("ImmutableEnumChecker") // its lists cannot be changed
public enum InitialDisks {
    /**
     * The servers use Zookit's extensions, so that a follower can commit before its leader. The leader's disk is the fastest, and
     * {@linkplain #slowServer one follower's} is slow.
     */
    EARLY_COMMITS(
            List.of(zxid(1, 1)), disk(1, 1, zxid(1, 1), zxid(1, 2)), disk(1, 1, zxid(1, 1)), disk(1, 1, zxid(1, 1))),
    /** All disks are empty. */
    FRESH(List.of(), disk(0, 0), disk(0, 0), disk(0, 0)),
    /** One server has missed the last transaction. */
    STALE(
            List.of(zxid(1, 1), zxid(1, 2)),
            disk(1, 1, zxid(1, 1), zxid(1, 2)),
            disk(1, 1, zxid(1, 1), zxid(1, 2)),
            disk(1, 1, zxid(1, 1))),
    /**
     * The leader of an earlier epoch has logged a transaction that no other server has, and the others have moved on.
     */
    DIVERGED(
            List.of(zxid(1, 1), zxid(1, 2), zxid(2, 1)),
            disk(1, 1, zxid(1, 1), zxid(1, 2), zxid(1, 3)),
            disk(2, 2, zxid(1, 1), zxid(1, 2), zxid(2, 1)),
            disk(2, 2, zxid(1, 1), zxid(1, 2), zxid(2, 1))),
    /**
     * Power failed during synchronization. One server had received the new epoch's history but had not saved the epoch
     * as its current one. Another server had only accepted the epoch.
     */
    MID_SYNC(
            List.of(zxid(1, 1), zxid(1, 2)),
            disk(2, 2, zxid(1, 1), zxid(1, 2), zxid(2, 1)),
            disk(2, 1, zxid(1, 1), zxid(1, 2), zxid(2, 1)),
            disk(2, 1, zxid(1, 1)));

    private final List<Long> committed;
    private final List<Disk> disks;

    /** A disk. */
    record Disk(Epochs epochs, List<StoredTxn> txns) {}

    InitialDisks(List<Long> committed, Disk... disks) {
        this.committed = committed;
        this.disks = List.of(disks);
    }

    private static long zxid(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }

    private static Disk disk(long accepted, long current, long... zxids) {
        List<StoredTxn> txns = new ArrayList<>();
        for (long zxid : zxids) {
            txns.add(txn(zxid));
        }
        return new Disk(new Epochs(accepted, current), List.copyOf(txns));
    }

    private static StoredTxn txn(long zxid) {
        return new StoredTxn(zxid, new byte[] {0, (byte) Zxid.epoch(zxid), (byte) Zxid.counter(zxid)});
    }

    /** Returns the transactions committed before the execution starts. */
    List<StoredTxn> committed() {
        return committed.stream().map(InitialDisks::txn).toList();
    }

    boolean usesExtensions() {
        return this == EARLY_COMMITS;
    }

    /** Returns the server whose disk completes a proposal of a serving leader only when nothing else but time can advance, or 0. */
    int slowServer() {
        return this == EARLY_COMMITS ? ModelEnsemble.SERVERS : 0;
    }

    /** Returns the initial disk of a server. */
    Disk disk(int server) {
        return disks.get(server);
    }
}
