package io.zookit.history;

import io.zookit.history.DecodableRecords.Skipped;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageArchive.Segment;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the transaction log as it was when this object was created. Log files (segments) that are
 * complete are read through their indexes. Files without an index are scanned.
 */
final class ArchivedLog {
    /** A file was purged or truncated after it was listed. */
    static final class ChangedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ChangedException(long zxid) {
            super("the file with zxid " + Zxid.text(zxid) + " was purged or truncated during the query");
        }
    }

    /** Thrown by a visitor to end a {@link #replay}, whose caller catches it. */
    static final class StopException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private record Entry(Segment segment, SegmentSummary summary, boolean indexed) {}

    private final StorageArchive archive;
    private final @Nullable IndexDirectory indexes;
    private final Runnable checkpoint;
    private final List<Entry> entries = new ArrayList<>();
    private final List<SegmentSummary.Run> runs = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    /** The last readable zxid before each corruption in a closed segment. */
    private final List<Long> corruptAfter = new ArrayList<>();

    /** The records that cannot be decoded, by their last zxid. */
    private final NavigableMap<Long, Skipped> skipped = new TreeMap<>();

    /** Reads the summary of every segment, and builds the missing indexes. Records after {@code zxidMax} are ignored. */
    ArchivedLog(StorageArchive archive, @Nullable IndexDirectory indexes, long zxidMax, Runnable checkpoint) {
        this.archive = archive;
        this.indexes = indexes;
        this.checkpoint = checkpoint;
        List<Segment> segments = segments(archive);
        if (indexes != null) {
            indexes.retain(segments);
        }
        boolean afterCorruption = false;
        for (int i = 0; i < segments.size(); i++) {
            boolean closed = i + 1 < segments.size();
            // An index describes a whole segment, so it is usable only if no record of the segment is ignored.
            boolean indexable = closed && segments.get(i + 1).firstZxid() <= zxidMax;
            Entry entry = summarize(segments.get(i), indexable, zxidMax);
            for (SegmentSummary.Run run : entry.summary().runs()) {
                // After a corrupt segment, mark this range of zxids as preceded by a gap. The unreadable records may
                // have been the last ones of an epoch, and the zxids alone would not reveal that they are missing.
                runs.add(
                        afterCorruption
                                ? new SegmentSummary.Run(run.first(), run.last(), run.first() - 1)
                                : afterSkipped(run));
                afterCorruption = false;
            }
            String corruption = entry.summary().corruption();
            if (corruption != null) {
                afterCorruption = true;
                if (closed) {
                    warnings.add(corruption);
                    corruptAfter.add(runs.isEmpty() ? 0 : runs.getLast().last());
                }
            }
            if (!entry.summary().runs().isEmpty()) {
                entries.add(entry);
            }
        }
    }

    /** Returns the units of indexing, oldest first. Each part of a large file counts as a segment. */
    static List<Segment> segments(StorageArchive archive) {
        return archive.segments().stream()
                .flatMap(file -> archive.parts(file).stream())
                .toList();
    }

    /** Makes skipped records the predecessors of a run, so that they are a gap even at the end of an epoch. */
    private SegmentSummary.Run afterSkipped(SegmentSummary.Run run) {
        Long last = skipped.lowerKey(run.first());
        return last == null || last <= run.previous() ? run : new SegmentSummary.Run(run.first(), run.last(), last);
    }

    /** Records what a reader has skipped, and merges it with the previous range if no readable record lies between. */
    private void addSkipped(List<Skipped> ranges, Segment segment) {
        for (Skipped range : ranges) {
            Map.Entry<Long, Skipped> before = skipped.lastEntry();
            boolean continues = before != null
                    && range.firstZxid() == segment.firstZxid()
                    && (runs.isEmpty() || runs.getLast().last() < before.getKey());
            Skipped start = before != null && continues ? before.getValue() : range;
            skipped.remove(start.lastZxid());
            skipped.put(range.lastZxid(), new Skipped(start.firstZxid(), range.lastZxid(), start.reason()));
        }
    }

    private Entry summarize(Segment segment, boolean indexable, long zxidMax) {
        try (SegmentIndex index = indexable ? index(segment) : null) {
            if (index != null) {
                return new Entry(segment, index.summary(), true);
            }
        }
        try (DecodableRecords reader = open(segment)) {
            SegmentSummary summary = SegmentSummary.read(reader, zxidMax, checkpoint);
            addSkipped(
                    reader.skipped().stream()
                            .filter(range -> range.firstZxid() <= zxidMax)
                            .toList(),
                    segment);
            return new Entry(segment, summary, false);
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            return new Entry(segment, new SegmentSummary(List.of(), 0, 0, 0, corrupt.getMessage()), false);
        }
    }

    private @Nullable SegmentIndex index(Segment segment) {
        return indexes == null ? null : indexes.open(archive, segment, checkpoint);
    }

    private DecodableRecords open(Segment segment) {
        return new DecodableRecords(
                archive.read(segment).orElseThrow(() -> new ChangedException(segment.firstZxid())), checkpoint);
    }

    /** Returns all ranges of consecutive zxids, oldest first. */
    List<SegmentSummary.Run> runs() {
        return runs;
    }

    /**
     * Returns a message for each corrupt segment, and for each range of records that cannot be decoded. An incomplete
     * record at the end of the log is normal.
     */
    List<String> warnings() {
        return Stream.concat(warnings.stream(), skipped.values().stream().map(Skipped::warning))
                .toList();
    }

    /** Returns whether records start to be corrupt in {@code (after, last]}. */
    boolean isCorruptBetween(long after, long last) {
        return corruptAfter.stream().anyMatch(zxid -> after <= zxid && zxid < last);
    }

    /** Fails if a record after a zxid cannot be decoded. */
    void requireDecodableAfter(long zxid) {
        Map.Entry<Long, Skipped> later = skipped.higherEntry(zxid);
        if (later != null) {
            throw new StorageException(later.getValue().reason(), null);
        }
    }

    /** Returns the time of the last record, or -1 if the log is empty. */
    long lastTime() {
        return entries.isEmpty() ? -1 : entries.getLast().summary().lastTime();
    }

    /**
     * Calls the visitor for every transaction in {@code (after, last]} that may change a znode in the scope. The
     * visitor may also receive unrelated transactions.
     */
    void replay(Scope scope, long after, long last, Consumer<LoggedTxn> visitor) {
        long doneZxid = after;
        for (Entry entry : entries) {
            long end = Math.min(last, entry.summary().lastZxid());
            if (end <= doneZxid || entry.segment().firstZxid() > last) {
                continue;
            }
            try (SegmentIndex index = entry.indexed() ? index(entry.segment()) : null;
                    SegmentReader reader = open(entry.segment())) {
                if (index == null) {
                    scan(reader, doneZxid, end, visitor);
                } else {
                    lookUp(reader, index, scope, doneZxid, end, visitor);
                }
            }
            doneZxid = end;
        }
    }

    private void scan(SegmentReader reader, long after, long last, Consumer<LoggedTxn> visitor) {
        long doneZxid = after;
        while (doneZxid < last) {
            advance(reader, doneZxid + 1);
            doneZxid = reader.zxid();
            if (doneZxid <= last) {
                visitor.accept(Writes.decode(reader));
            }
        }
    }

    /** Like {@link #scan}, but reads only the records that the index lists for the scope. */
    private void lookUp(
            SegmentReader reader, SegmentIndex index, Scope scope, long after, long last, Consumer<LoggedTxn> visitor) {
        long position = -1;
        long doneZxid = after;
        for (int batch = 0; batch < index.batches(); batch++) {
            checkpoint.run();
            Postings found = index.find(batch, scope);
            for (int i = 0; i < found.size() && found.zxid(i) <= last; i++) {
                if (found.zxid(i) <= doneZxid) {
                    continue;
                }
                if (found.position(i) != position) {
                    position = found.position(i);
                    reader.seek(position);
                }
                doneZxid = found.zxid(i);
                advance(reader, doneZxid);
                if (reader.zxid() != doneZxid) {
                    throw new ChangedException(doneZxid);
                }
                visitor.accept(Writes.decode(reader));
            }
        }
    }

    /**
     * Advances the reader to the first record with at least this zxid. The segment's summary must show that such a
     * record exists.
     */
    private void advance(SegmentReader reader, long zxid) {
        do {
            checkpoint.run();
            if (!reader.next()) {
                throw new ChangedException(zxid);
            }
        } while (reader.zxid() < zxid);
    }

    /** Returns the first transaction with a greater zxid, or {@code null} if there is none. */
    @Nullable
    LoggedTxn firstAfter(long zxid) {
        for (Entry entry : entries) {
            if (entry.summary().lastZxid() > zxid) {
                try (SegmentReader reader = open(entry.segment())) {
                    advance(reader, zxid + 1);
                    return Writes.decode(reader);
                }
            }
        }
        return null;
    }

    /**
     * Returns the zxids after which the timestamps pass a time, up to a maximum number. There are several if a clock was set back.
     *
     * @param end the zxid that stands for the end of the log, where the time has not been passed yet
     */
    List<Long> crossings(long timeMillis, long end, int countMax) {
        List<Long> found = new ArrayList<>();
        boolean isPastTime = false;
        for (Entry entry : entries) {
            SegmentSummary summary = entry.summary();
            if (summary.timeMax() <= timeMillis) {
                isPastTime = false;
            } else if (!isPastTime || summary.timeMin() <= timeMillis) {
                // The segment has a later record that may follow an earlier one, so it may hold a crossing.
                try (SegmentReader reader = open(entry.segment())) {
                    long zxid = entry.segment().firstZxid() - 1;
                    do {
                        advance(reader, zxid + 1);
                        zxid = reader.zxid();
                        boolean later = Writes.timeMillis(reader) > timeMillis;
                        if (later && !isPastTime) {
                            found.add(zxid - 1);
                        }
                        isPastTime = later;
                        if (found.size() == countMax) {
                            return found;
                        }
                    } while (zxid < summary.lastZxid());
                }
            }
        }
        if (!isPastTime) {
            found.add(end);
        }
        return found;
    }
}
