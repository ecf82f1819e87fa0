package io.zookit.simulator.storage;

import io.zookit.replication.MemberSettings;
import io.zookit.replication.StoredHistory;
import io.zookit.replication.StoredMembership;
import io.zookit.snapshotformat.SnapshotStream;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.CommitMark;
import io.zookit.wire.Unsynced;
import io.zookit.zab.storage.EmptyVote;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the invariant checkers access to a server's stored data. Reads are cached because the checkers repeat them
 * constantly. After a crash, the surviving data is read from the storage again.
 */
public final class StoredDataView {
    private final Storage storage;
    private final StoredHistory history;
    private @Nullable List<StoredTxn> txns;
    private @Nullable Epochs epochs;
    private long snapshotZxid;
    private long durableZxid;
    private boolean skipsHistory;

    /** @param storage an open storage */
    public StoredDataView(Storage storage) {
        this.storage = storage;
        this.history = new StoredHistory(storage);
        this.snapshotZxid = history.newestSnapshot();
    }

    /**
     * Returns the data that a starting server would find, after completing any work that a crash interrupted.
     *
     * @param storage an open storage that no server is using
     */
    public static StoredDataView afterStart(Storage storage) {
        new StoredHistory(storage).finishInstallation();
        return new StoredDataView(storage);
    }

    /**
     * Reads all data, to detect corruption in parts that have not been accessed.
     *
     * @param settings the server's configuration
     */
    public void readAll(MemberSettings settings) {
        members(settings);
        history.read(EmptyVote.ALWAYS);
        txns();
        state();
    }

    /** Restricts the view to the log that a restart needs, because older files may be damaged. */
    public void skipHistory() {
        skipsHistory = true;
    }

    /** Forgets the cached data, because a repair has replaced the storage. */
    public void replaced() {
        txns = null;
        epochs = null;
        skipsHistory = false;
        snapshotZxid = history.newestSnapshot();
        durableZxid = 0;
    }

    /** Returns a view whose {@link #holds} and {@link #isDurable} stay valid after the storage is replaced. */
    public StoredDataView copy() {
        StoredDataView copy = new StoredDataView(storage);
        copy.txns = List.copyOf(txns());
        copy.durableZxid = durableZxid;
        return copy;
    }

    /** Returns the zxid of the newest snapshot that can be read, or 0. */
    public long validSnapshotZxid() {
        return storage.snapshots().zxids().stream()
                .filter(zxid -> SnapshotStore.verify(storage.snapshots(), zxid, () -> {})
                        .isEmpty())
                .findFirst()
                .orElse(0L);
    }

    /** Returns a stored value, or an empty string. */
    public String value(String name) {
        byte[] value = storage.values().get(name);
        return value == null ? "" : new String(value, StandardCharsets.UTF_8).strip();
    }

    /** Returns whether the server cannot trust its data, and has not set it aside yet. */
    public boolean awaitsRepair() {
        return history.values().unsynced() == Unsynced.DAMAGED;
    }

    /** The epochs as they were last saved. */
    public Epochs epochs() {
        Epochs known = epochs;
        if (known == null) {
            known = new Epochs(
                    history.values().acceptedEpoch(), history.values().currentEpoch());
            epochs = known;
        }
        return known;
    }

    /** Returns whether the server is marked as having incomplete or untrusted data. */
    public boolean isUnsynced() {
        return history.values().unsynced() == Unsynced.YES || awaitsRepair();
    }

    /**
     * Returns the membership that a server would use.
     *
     * @param settings the server's configuration
     */
    public StoredMembership.Startup members(MemberSettings settings) {
        return new StoredMembership(storage, settings).start();
    }

    /** The zxid of the newest snapshot, 0 when there is none. */
    public long snapshotZxid() {
        return snapshotZxid;
    }

    /** Returns the saved commit floor, or 0 if there is none. */
    public long savedFloor() {
        CommitMark mark = history.values().committed();
        return mark == null ? 0 : mark.floor();
    }

    /** Returns the newest zxid in the log, ignoring snapshots, or 0 if there is none. */
    public long loggedZxid() {
        return storage.log().lastZxid();
    }

    /** Returns the newest snapshot as a learner would receive it, or an empty array if there is no snapshot. */
    public byte[] state() {
        ByteArrayOutputStream state = new ByteArrayOutputStream();
        if (snapshotZxid != 0) {
            try {
                SnapshotStream.writeTransfer(sink -> storage.snapshots().read(snapshotZxid, sink), false, state);
            } catch (IOException impossible) {
                throw new UncheckedIOException("bytes in memory cannot be written", impossible);
            }
        }
        return state.toByteArray();
    }

    /**
     * Returns a view of the logged transactions after the last gap in the log, oldest first. Some of these transactions
     * may be older than the snapshot. Like a restart, it includes all that follow the snapshot, even where the log cannot
     * prove that an epoch has ended without a gap.
     */
    public List<StoredTxn> txns() {
        List<StoredTxn> known = txns;
        if (known == null) {
            known = new ArrayList<>();
            long first = skipsHistory
                    ? validSnapshotZxid() + 1
                    : Math.min(storage.log().unbrokenFrom(), snapshotZxid + 1);
            if (first != 0) {
                read(first - 1, known);
            }
            txns = known;
        }
        return known;
    }

    private void read(long after, List<StoredTxn> found) {
        try (LogReader reader = storage.log().read(after)) {
            while (reader.next()) {
                byte[] record = new byte[reader.record().remaining()];
                reader.record().duplicate().get(record);
                found.add(new StoredTxn(reader.zxid(), record));
            }
        }
    }

    /** The transactions with a greater zxid, oldest first; a view. */
    public List<StoredTxn> after(long zxid) {
        return txns().subList(indexAfter(zxid), txns().size());
    }

    private int indexAfter(long zxid) {
        List<StoredTxn> all = txns();
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (all.get(middle).zxid() <= zxid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The newest zxid of log and snapshot, 0 for none. */
    public long lastZxid() {
        return Math.max(snapshotZxid, loggedZxid());
    }

    /** Whether there is a transaction in the log with exactly these bytes, or a snapshot that may hold it. */
    public boolean holds(StoredTxn txn) {
        if (txns == null && !skipsHistory) {
            return isInLog(txn) || snapshotZxid >= txn.zxid();
        }
        int next = indexAfter(txn.zxid());
        if (next > 0 && txns().get(next - 1).zxid() == txn.zxid()) {
            return Arrays.equals(txns().get(next - 1).record(), txn.record());
        }
        return snapshotZxid >= txn.zxid();
    }

    /** Looks up one transaction without reading the whole log. */
    private boolean isInLog(StoredTxn txn) {
        if (txn.zxid() > loggedZxid()) {
            return false;
        }
        try (LogReader reader = storage.log().read(txn.zxid() - 1)) {
            return reader.next()
                    && reader.zxid() == txn.zxid()
                    && reader.record().equals(ByteBuffer.wrap(txn.record()));
        }
    }

    /** Returns whether the history up to the zxid is certain to survive power loss. */
    public boolean isDurable(long zxid) {
        return zxid <= durableZxid;
    }

    /** Records the newest durable zxid. */
    public void durable(long zxid) {
        durableZxid = zxid;
    }

    // ---- changes by the server

    void appended(long zxid, byte[] record) {
        txns().add(new StoredTxn(zxid, record));
    }

    void purgedBefore(long zxid) {
        txns().removeIf(txn -> txn.zxid() < zxid);
    }

    /** Records a truncation after the zxid. The zxid is 0 if the log is now empty or superseded by the snapshot. */
    void cutAfter(long zxid) {
        txns().removeIf(txn -> txn.zxid() > zxid || zxid == 0);
    }

    void snapshotTaken(long zxid) {
        snapshotZxid = zxid;
    }

    void valueSaved() {
        epochs = null;
    }
}
