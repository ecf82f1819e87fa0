package io.zookit.history;

import io.zookit.spi.storage.SortedTables;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the index of one transaction log file. See {@link IndexKeys} for the layout. */
record SegmentIndex(SortedTables.Reader table, int batches, SegmentSummary summary) implements AutoCloseable {
    /**
     * Reads the index from a table. Closes the table and returns {@code null} if the index has another layout version
     * or does not match the segment's fingerprint.
     */
    static @Nullable SegmentIndex of(SortedTables.Reader table, String fingerprint) {
        List<JuteReader> found = new ArrayList<>();
        scan(table, IndexKeys.SUMMARY, value -> found.add(JuteReader.of(value)));
        if (found.size() != 1
                || !(IndexKeys.VERSION + fingerprint).equals(found.get(0).readString())) {
            table.close();
            return null;
        }
        List<SegmentSummary.Run> runs = new ArrayList<>();
        scan(table, IndexKeys.RUN, value -> {
            JuteReader run = JuteReader.of(value);
            runs.add(new SegmentSummary.Run(run.readLong(), run.readLong(), run.readLong()));
        });
        JuteReader rest = found.get(0);
        return new SegmentIndex(
                table,
                rest.readInt(),
                new SegmentSummary(runs, rest.readLong(), rest.readLong(), rest.readLong(), null));
    }

    /** Returns all records of a batch that may change the scope. */
    Postings find(int batch, Scope scope) {
        Postings found = new Postings();
        Consumer<byte[]> add = found::addAll;
        scan(table, IndexKeys.path(batch, IndexKeys.UNLISTED), add);
        for (String path : scope.exactPaths()) {
            scan(table, IndexKeys.path(batch, path) + IndexKeys.PATH_END, add);
        }
        if (scope.recursive()) {
            scan(table, IndexKeys.path(batch, Scope.prefix(scope.path())), add);
        }
        found.sort();
        return found;
    }

    private static void scan(SortedTables.Reader table, String prefix, Consumer<byte[]> values) {
        table.scan(prefix, (key, value) -> {
            boolean matches = key.startsWith(prefix);
            if (matches) {
                values.accept(value);
            }
            return matches;
        });
    }

    @Override
    public void close() {
        table.close();
    }
}
