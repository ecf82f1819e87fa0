package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.wire.JuteWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the index of one transaction log file in a single pass. See {@link IndexKeys} for the layout. */
final class IndexWriter {
    private static final int BATCH_BYTES_MAX = 6 << 20;
    private static final int PATH_OVERHEAD_BYTES = 180;
    private static final int POSTING_BYTES = 32;
    private static final int SMALL_BYTES = 64;

    private final SegmentReader reader;
    private final SortedTables.Writer table;
    private final Map<String, Postings> batch = new HashMap<>();
    private long batchBytes;
    private int batches;

    IndexWriter(SegmentReader reader, SortedTables.Writer table) {
        this.reader = reader;
        this.table = table;
    }

    /** Writes the index. Returns false, and leaves the table incomplete, if the segment is corrupt. */
    boolean write(String fingerprint, Runnable checkpoint) {
        SegmentSummary summary = SegmentSummary.read(reader, Long.MAX_VALUE, () -> {
            checkpoint.run();
            addRecord();
        });
        if (summary.corruption() != null) {
            return false;
        }
        endBatch();
        int number = 0;
        for (SegmentSummary.Run run : summary.runs()) {
            JuteWriter zxids = new JuteWriter(SMALL_BYTES);
            HistoryCodec.writeLongs(zxids, run.first(), run.last(), run.previous());
            table.put(IndexKeys.RUN + IndexKeys.number(number++), zxids.toByteArray());
        }
        JuteWriter value = new JuteWriter(SMALL_BYTES);
        value.writeString(IndexKeys.VERSION + fingerprint);
        value.writeInt(batches);
        HistoryCodec.writeLongs(value, summary.timeMin(), summary.timeMax(), summary.lastTime());
        table.put(IndexKeys.SUMMARY, value.toByteArray());

        table.finish();
        return true;
    }

    private void addRecord() {

        Txn txn = Writes.decode(reader).txn();
        List<String> paths = Writes.isUnlistedClose(txn) ? List.of(IndexKeys.UNLISTED) : Writes.paths(txn, _ -> true);
        paths.forEach(this::addPath);
        if (batchBytes >= BATCH_BYTES_MAX) {
            endBatch();
        }
    }

    private void addPath(String path) {
        String key = IndexKeys.shortened(path);
        Postings postings = batch.get(key);
        if (postings == null) {
            postings = new Postings();
            batch.put(key, postings);
            batchBytes += PATH_OVERHEAD_BYTES + 2L * key.length();
        }
        postings.add(reader.position(), reader.zxid());
        batchBytes += POSTING_BYTES;
    }

    private void endBatch() {
        new TreeMap<>(batch).forEach((path, postings) -> {
            for (int chunk = 0; chunk < postings.chunks(); chunk++) {
                table.put(
                        IndexKeys.path(batches, path) + IndexKeys.PATH_END + IndexKeys.number(chunk),
                        postings.encode(chunk));
            }
        });
        batch.clear();
        batchBytes = 0;
        batches++;
    }
}
