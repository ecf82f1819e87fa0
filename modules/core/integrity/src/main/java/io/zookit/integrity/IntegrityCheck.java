package io.zookit.integrity;

import io.zookit.integrity.Damage.Cost;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.StoredValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Checks stored data, and classifies damage by its cost. It changes nothing. Each method throws a {@link StorageException}
 * if the data cannot be read for a reason other than damage, such as a wrong key or missing permissions.
 *
 * <p>A read that the device or the file system fails twice is damage. It can cost more than a wrong checksum, because
 * the rest of that log file is lost with it.
 *
 * @param storage an open storage
 */
public record IntegrityCheck(Storage storage, IntegrityOptions options) {

    /** Checks the small values, and compares the end of the history with what was durable. Reads no snapshot or log. */
    public List<Damage> values() {
        return values(StoredValues.read(storage.values(), storage.location()));
    }

    /** Like {@link #values()}. Beside a running server, read the values before opening the storage, because its log grows. */
    public List<Damage> values(MemberRecord values) {
        List<Damage> found = new ArrayList<>();
        for (StoredValue value : StoredValue.values()) {
            String problem = values.problems().get(value.key());
            if (problem != null) {
                found.add(new Damage(costOf(value, values), problem));
            }
        }
        long acceptedEpoch = values.acceptedEpoch();
        long requiredEpoch = Math.max(values.currentEpoch(), values.position().acceptedEpoch());
        if (options.isMember()
                && acceptedEpoch < requiredEpoch
                && !values.problems().containsKey(StoredValue.ACCEPTED_EPOCH.key())) {
            found.add(lostState(
                    "the value acceptedEpoch is missing or outdated: epoch " + requiredEpoch + " had been accepted"));
        }
        if (options.isMember() && values.hasDiverged()) {
            found.add(lostState("the data has diverged from that of a quorum"));
        }
        endOfLog(values).ifPresent(found::add);
        return found;
    }

    /** The part of {@link #values} that compares the end of the history with what was durable. */
    public Optional<Damage> endOfLog(MemberRecord values) {
        return storage.syncsLog() ? endsBefore(values.durableZxid()) : Optional.empty();
    }

    private Cost costOf(StoredValue value, MemberRecord values) {
        boolean needed = switch (value.neededBy()) {
            case MEMBER -> options.isMember();
            case MEMBER_WITHOUT_COPY ->
                options.isMember() && values.membership().isEmpty();
            case STANDALONE -> !options.isMember();
            case NONE -> false;
        };
        return needed ? Cost.STATE : Cost.NONE;
    }

    Optional<Damage> endsBefore(long durableZxid) {
        long end = lastZxid(storage);
        return end >= durableZxid
                ? Optional.empty()
                : Optional.of(lostState("the data ends with " + Zxid.text(end) + ", but " + Zxid.text(durableZxid)
                        + " was durable: a log file or snapshot is missing, shortened or outdated"));
    }

    /** Returns whether an open storage has neither a log nor a snapshot. */
    public static boolean isEmpty(Storage storage) {
        return storage.log().lastZxid() == 0 && storage.snapshots().zxids().isEmpty();
    }

    /** Returns the newest zxid in the log and in the names of the snapshots, or 0. */
    public static long lastZxid(Storage storage) {
        List<Long> snapshots = storage.snapshots().zxids();
        return Math.max(storage.log().lastZxid(), snapshots.isEmpty() ? 0 : snapshots.get(0));
    }

    /** Returns the first zxid of the oldest log file. Unlike the open log, this shows a purge by another process. */
    public static long firstFileZxid(Storage storage) {
        return storage.archive()
                .flatMap(archive -> archive.segments().stream().findFirst())
                .map(StorageArchive.Segment::firstZxid)
                .orElseGet(storage.log()::firstZxid);
    }

    private Damage lostState(String problem) {
        return new Damage(Cost.STATE, storage.location() + ": " + problem);
    }

    /**
     * Reads the snapshot and the log that a restart needs, without building a tree.
     *
     * @param progress runs for each znode, block and transaction, and may throw an exception to abort the check
     */
    public List<Damage> state(Runnable progress) {
        return state(progress, zxid -> {});
    }

    /** @param reached receives the zxid of the valid snapshot, and then that of each transaction */
    List<Damage> state(Runnable progress, LongConsumer reached) {
        List<Damage> skipped = new ArrayList<>();
        StateReader reader = new StateReader(
                storage, failure -> skipped.add(new Damage(Cost.NONE, String.valueOf(failure.getMessage()))));
        try {
            var _ = reader.loadSnapshot(zxid -> {
                storage.snapshots().read(zxid, SnapshotSink.discarding(progress));
                reached.accept(zxid);
                return zxid;
            });
            reader.replay((zxid, record) -> {
                reached.accept(zxid);
                progress.run();
            });
            return skipped;
        } catch (StorageException failure) {
            return List.of(Damage.of(Cost.STATE, failure));
        }
    }
}
