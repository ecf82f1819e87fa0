package io.zookit.ensemble;

import io.zookit.model.Acl;
import io.zookit.model.Check;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.zab.EmptyVote;
import io.zookit.zab.History;
import io.zookit.zab.HistoryOrigin;
import io.zookit.zab.StoredState;
import io.zookit.zab.Unsynced;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the storage says about this server's past, for the core. */
public final class StoredHistory {
    /** The names of the epochs: those under which data of Apache ZooKeeper has them, so that a server may change its kind. */
    private static final String ACCEPTED_EPOCH = "acceptedEpoch";

    private static final String CURRENT_EPOCH = "currentEpoch";

    /** There, and a name of {@link Unsynced}, from the first synchronisation of a server that has nothing until one was completed. */
    private static final String UNSYNCED = "unsynced";

    /**
     * Up to where the history is committed, and the origin of the history: two hexadecimal numbers. There from the first epoch on that a
     * server takes part in. Data without it comes from a server that does not write it.
     */
    private static final String COMMITTED = "committed";

    private static final int HEX = 16;

    private final Storage storage;

    /**
     * @param storage is open
     */
    public StoredHistory(Storage storage) {
        this.storage = storage;
    }

    /** The newest epoch that this server has promised to take part in, 0 for none. */
    public long acceptedEpoch() {
        return epoch(ACCEPTED_EPOCH);
    }

    /** The epoch that it last took part in, 0 for none. */
    public long currentEpoch() {
        return epoch(CURRENT_EPOCH);
    }

    /**
     * Everything the core has to know at the start.
     *
     * @param emptyVote whether this server votes if it has nothing
     */
    public StoredState read(EmptyVote emptyVote) {
        return new StoredState(
                acceptedEpoch(),
                currentEpoch(),
                history(),
                emptyVote,
                unsynced(),
                committedZxid(),
                origin(),
                WrittenZnodes.firstWriteZxid(storage));
    }

    /** Snapshots hold committed transactions only, so the newest one may say more than the mark. */
    private long committedZxid() {
        byte[] value = storage.values().get(COMMITTED);
        long snapshot = newestSnapshot();
        if (value == null) {
            return snapshot != 0 || storage.log().lastZxid() == 0 ? snapshot : StoredState.UNMARKED;
        }
        return Math.max(snapshot, committed(value)[0]);
    }

    private long origin() {
        byte[] value = storage.values().get(COMMITTED);
        long noted = value == null ? HistoryOrigin.UNKNOWN : committed(value)[1];
        // Without a snapshot nothing of the log can have been purged: it begins with the first transaction of all.
        return noted == HistoryOrigin.UNKNOWN && storage.snapshots().zxids().isEmpty() ? originOfLog() : noted;
    }

    private long originOfLog() {
        try (LogReader reader = storage.log().read(0)) {
            if (!reader.next() || !History.follows(reader.zxid(), 0)) {
                return HistoryOrigin.UNKNOWN;
            }
            byte[] first = new byte[reader.record().remaining()];
            reader.record().duplicate().get(first);
            return HistoryOrigin.of(first);
        }
    }

    private long[] committed(byte[] value) {
        String[] words = new String(value, StandardCharsets.US_ASCII).strip().split(" ", -1);
        try {
            return new long[] {Long.parseUnsignedLong(words[0], HEX), Long.parseUnsignedLong(words[1], HEX)};
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new CorruptStorageException(storage.location() + ": the value " + COMMITTED
                    + " does not hold two hexadecimal numbers. Replace this server's data by that of an empty server");
        }
    }

    /**
     * Whether a client has ever written to the committed history. Where no mark says what is committed, the whole log counts: that is data of
     * a server that writes none.
     */
    boolean hasWrittenZnodes() {
        long committed = committedZxid();
        return WrittenZnodes.areIn(storage, committed == StoredState.UNMARKED ? Long.MAX_VALUE : committed);
    }

    /** Makes durable up to where this server knows its history to be committed, and the origin of the history. */
    void saveCommitted(long zxid, long origin) {
        save(COMMITTED, Long.toHexString(zxid) + " " + Long.toHexString(origin));
    }

    private long epoch(String name) {
        byte[] value = storage.values().get(name);
        if (value == null) {
            return 0;
        }
        String text = new String(value, StandardCharsets.US_ASCII).strip();
        if (!text.matches("[0-9]{1,10}")) {
            throw new CorruptStorageException(storage.location() + ": the value " + name
                    + " is no number. Replace this server's data by that of an empty server");
        }
        return Long.parseLong(text);
    }

    /**
     * Makes both epochs durable, one after the other: a crash between them leaves a server that has promised an epoch and was not yet
     * part of it.
     */
    void saveEpochs(long acceptedEpoch, long currentEpoch) {
        if (storage.values().get(COMMITTED) == null && storage.log().lastZxid() == 0 && newestSnapshot() == 0) {
            // Every transaction comes after an epoch: from here data without a mark is data of a server that writes
            // none.
            saveCommitted(0, HistoryOrigin.UNKNOWN);
        }
        save(ACCEPTED_EPOCH, acceptedEpoch);
        save(CURRENT_EPOCH, currentEpoch);
    }

    private void save(String name, long epoch) {
        save(name, Long.toString(epoch));
    }

    private void save(String name, String text) {
        byte[] value = text.getBytes(StandardCharsets.US_ASCII);
        if (!Arrays.equals(value, storage.values().get(name))) {
            storage.values().put(name, value);
        }
    }

    /** What is missing in this server's history, as it was last noted. */
    public Unsynced unsynced() {
        byte[] value = storage.values().get(UNSYNCED);
        for (Unsynced unsynced : Unsynced.values()) {
            if (Arrays.equals(value, text(unsynced).getBytes(StandardCharsets.US_ASCII))) {
                return unsynced;
            }
        }
        return Unsynced.NO;
    }

    /** Makes the note of what is missing durable. */
    void saveUnsynced(Unsynced unsynced) {
        save(UNSYNCED, text(unsynced));
    }

    private static String text(Unsynced unsynced) {
        return unsynced.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Removes all transactions after one, durably. On the log thread.
     *
     * @param zxid the last one to keep; 0 for none
     */
    void cutAfter(long zxid) {
        // Snapshots hold committed transactions only, and of these none is ever removed.
        Check.state(
                newestSnapshot() <= zxid,
                "there is a snapshot newer than " + Zxid.text(zxid) + ", where the log is to be cut");
        boolean hasSnapshot = storage.snapshots().zxids().contains(zxid);
        // The log may have a hole where a leader's snapshot was installed: that snapshot stands for all before it.
        boolean nothingStays = zxid == 0
                || storage.log().firstZxid() > zxid
                || (hasSnapshot && storage.log().unbrokenFrom() > zxid);
        if (nothingStays && zxid != 0 && !hasSnapshot) {
            throw new StorageException(
                    storage.location() + ": the log cannot be cut after " + Zxid.text(zxid)
                            + ", before which it has nothing; empty this server's directories, it gets everything from the leader",
                    null);
        }
        storage.log().truncateAfter(nothingStays ? 0 : zxid);
        long last = storage.log().lastZxid();
        Check.state(last == (nothingStays ? 0 : zxid), "the log ends with " + Zxid.text(last) + " after it was cut");
    }

    /** Durably removes the whole history. The log goes first, so a crash leaves a snapshot without a gap after it. On the log thread. */
    void discard() {
        storage.log().truncateAfter(0);
        if (!storage.snapshots().deleteAfter(0)) {
            throw new StorageException(
                    storage.location()
                            + ": the storage plugin cannot delete snapshots. They hold only sessions; clear this server's data"
                            + " directories and restart it",
                    null);
        }
    }

    /**
     * Completes what a crash has interrupted: a leader's snapshot was in place, and the log it replaces was not yet empty. Before the
     * log thread runs.
     */
    public void finishInstallation() {
        long last = storage.log().lastZxid();
        if (last != 0 && last < newestSnapshot() && isSound(newestSnapshot())) {
            storage.log().truncateAfter(0);
        }
    }

    /** Whether a snapshot takes the place of a log: one that another maker's server was writing when it was killed does not. */
    private boolean isSound(long zxid) {
        try {
            storage.snapshots().read(zxid, new SnapshotSink() {
                @Override
                public void session(long id, int timeoutMillis) {}

                @Override
                public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {}

                @Override
                public void end(@Nullable Long digest) {}
            });
            return true;
        } catch (CorruptStorageException damaged) {
            return false;
        }
    }

    /** The zxid of the newest snapshot, 0 when there is none. */
    public long newestSnapshot() {
        List<Long> zxids = storage.snapshots().zxids();
        return zxids.isEmpty() ? 0 : zxids.get(0);
    }

    private History history() {
        long last = storage.log().lastZxid();
        if (last == 0) {
            return History.startingAt(newestSnapshot());
        }
        long after = afterZxid();
        return new History(after, last, epochEnds(after, last));
    }

    /**
     * Whether a record that was just read stands directly after another transaction. Where an epoch begins, two numbers do not tell that
     * nothing stood between them: a purge during the reading may have taken the end of the epoch before. The log says where it begins now,
     * which is never earlier than when the record was read.
     */
    boolean isNext(long zxid, long previous) {
        return History.follows(zxid, previous) && (Zxid.epoch(zxid) == Zxid.epoch(previous) || afterZxid() <= previous);
    }

    /** Where the log begins, as {@link History#afterZxid} means it. */
    long afterZxid() {
        long first = storage.log().unbrokenFrom();
        List<Long> snapshots = storage.snapshots().zxids();
        if (first == 0) {
            return newestSnapshot();
        }
        if (snapshots.contains(first - 1)) {
            return first - 1;
        }
        // Two numbers do not tell that nothing is missing where an epoch begins. But the state of this server stands on
        // the newest snapshot and on all records after it: so if that snapshot ends before this record, and no other
        // record stands between, they belong together. What is older in the log, and ends in a gap, does not matter.
        if (snapshots.isEmpty()) {
            return first == storage.log().firstZxid() ? 0 : first;
        }
        long newest = snapshots.get(0);
        return newest < first && History.follows(first, newest) && next(newest) == first ? newest : first;
    }

    /** The last zxid of each epoch. The log has no gaps within an epoch, so a few looks at it find where each one ends. */
    private List<Long> epochEnds(long afterZxid, long lastZxid) {
        List<Long> ends = new ArrayList<>();
        long next = next(afterZxid);
        while (next != 0 && Zxid.epoch(next) < Zxid.epoch(lastZxid)) {
            long end = endOfEpoch(next);
            ends.add(end);
            next = next(end);
        }
        if (afterZxid < lastZxid) {
            ends.add(lastZxid);
        }
        return ends;
    }

    /** The greatest zxid of the same epoch that is in the log. Most epochs are short: the first looks go no further than that. */
    private long endOfEpoch(long zxid) {
        long last = Zxid.of(Zxid.epoch(zxid), Zxid.COUNTER_MAX);
        long low = zxid;
        long step = 1;
        while (low + step <= last && next(low + step - 1) == low + step) {
            low += step;
            step *= 2;
        }
        long high = Math.min(last, low + step - 1);
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            if (next(middle - 1) == middle) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** The zxid of the first record after one, 0 when there is none. */
    private long next(long zxid) {
        try (LogReader reader = storage.log().read(zxid)) {
            return reader.next() ? reader.zxid() : 0;
        }
    }
}
