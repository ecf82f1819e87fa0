package io.zookit.export;

import io.zookit.export.LineReader.Line;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A validated export in any released format, whose znodes can be read repeatedly in tree order. If the lines are in that order, as they are
 * written, the reader holds one line in memory. Otherwise it also holds an index of the paths. The source must not change.
 *
 * <p>Any method may throw {@link java.io.UncheckedIOException} if the source fails.
 */
public final class ExportReader {
    /** The approximate memory of a {@link Position} without the characters of its path. */
    private static final int POSITION_BYTES = 88;

    private record Position(String path, long offset, long line) {}

    private record Znode(SubtreeEntry entry, Line line) {}

    private final ByteSource source;
    private final long lineBytesMax;
    private final Optional<LegacyFormat> legacyFormat;

    /** The znodes in tree order, or empty if the file is in that order. */
    private final List<Position> index = new ArrayList<>();

    private long znodeCount;
    private long indexBytes;

    /**
     * Reads and validates the whole file.
     *
     * @param indexBytesMax the memory for the index
     * @throws ExportException if the file is malformed, incomplete or too large
     */
    public ExportReader(ByteSource source, long lineBytesMax, long indexBytesMax) {
        this.source = source;
        this.lineBytesMax = lineBytesMax;
        // Sorting moves the header of an earlier format away from the first line.
        this.legacyFormat = lines().takeWhile(line -> !JsonRecord.isObject(line))
                .flatMap(line -> LegacyFormat.ofHeader(line).stream())
                .findFirst();
        HierarchyCheck hierarchy = scan();
        if (!hierarchy.isInTreeOrder()) {
            hierarchy = buildIndex(indexBytesMax);
        }
        hierarchy.finish();
    }

    private HierarchyCheck scan() {
        CompletenessCheck completeness = new CompletenessCheck();
        HierarchyCheck hierarchy = new HierarchyCheck();
        records().forEach(line -> {
            JsonRecord json = legacyFormat.isPresent() ? null : new JsonRecord(line);
            if (json != null && json.isClosing()) {
                completeness.addClosing(json.checksum(), line.number());
                return;
            }
            String path = (json == null ? legacyFormat.orElseThrow().parse(line) : json.entry()).relativePath();
            // The path is appended to the target. An invalid one could address a znode outside it.
            String problem = ZnodePath.problem(path);
            if (problem != null) {
                throw new ExportException(line.number(), "has an invalid path: " + problem);
            }
            completeness.addZnode(path, line.number());
            hierarchy.add(path, line.number());
            znodeCount++;
        });
        if (znodeCount == 0) {
            throw new ExportException(1, "should be a znode, but the file contains none");
        }
        if (legacyFormat.isEmpty()) {
            completeness.finish();
        }
        return hierarchy;
    }

    private HierarchyCheck buildIndex(long indexBytesMax) {
        inFileOrder().forEach(znode -> {
            String path = znode.entry().relativePath();
            indexBytes += POSITION_BYTES + (long) Character.BYTES * path.length();
            if (indexBytes > indexBytesMax) {
                throw ExportException.tooLarge(
                        znode.line().number(), "exceeds the memory for sorting the file's " + znodeCount + " znodes");
            }
            index.add(new Position(path, znode.line().offset(), znode.line().number()));
        });
        index.sort(Comparator.comparing(Position::path, SubtreeEntry::compareInTreeOrder));
        HierarchyCheck hierarchy = new HierarchyCheck();
        index.forEach(position -> hierarchy.add(position.path(), position.line()));
        return hierarchy;
    }

    public long znodeCount() {
        return znodeCount;
    }

    /** Returns the znodes in tree order, starting with the top. */
    public Iterator<SubtreeEntry> entries() {
        if (index.isEmpty()) {
            return inFileOrder().map(Znode::entry).iterator();
        }
        LineReader reader = new LineReader(source, lineBytesMax);
        return index.stream()
                .map(position -> {
                    reader.seek(position.offset(), position.line());
                    Line line = reader.next();
                    SubtreeEntry entry = line == null ? null : parse(line);
                    if (entry == null || !entry.relativePath().equals(position.path())) {
                        throw new ExportException(position.line(), "has changed since the file was opened");
                    }
                    return entry;
                })
                .iterator();
    }

    /** Searches the file for a znode, and returns the number of its line, or 0. */
    public long lineOf(String relativePath) {
        return inFileOrder()
                .filter(znode -> znode.entry().relativePath().equals(relativePath))
                .mapToLong(znode -> znode.line().number())
                .findFirst()
                .orElse(0);
    }

    private Stream<Znode> inFileOrder() {
        return records().mapMulti((line, znodes) -> {
            SubtreeEntry entry = parse(line);
            if (entry != null) {
                znodes.accept(new Znode(entry, line));
            }
        });
    }

    /** Returns {@code null} for the closing record. */
    private @Nullable SubtreeEntry parse(Line line) {
        if (legacyFormat.isPresent()) {
            return legacyFormat.get().parse(line);
        }
        JsonRecord json = new JsonRecord(line);
        return json.isClosing() ? null : json.entry();
    }

    private Stream<Line> records() {
        return lines().filter(line -> !line.isBlankOrComment());
    }

    private Stream<Line> lines() {
        LineReader reader = new LineReader(source, lineBytesMax);
        return Stream.generate(() -> Optional.ofNullable(reader.next()))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow);
    }
}
