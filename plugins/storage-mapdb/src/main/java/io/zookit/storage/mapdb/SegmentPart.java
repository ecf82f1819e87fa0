package io.zookit.storage.mapdb;

import io.zookit.spi.storage.StorageArchive.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A range of frames in a large log segment, which history queries index while the rest of the segment still grows. The fingerprint of
 * the part encodes the range.
 *
 * @param fileZxid the zxid in the name of the file
 * @param salt the salt of the file, which changes when a truncation moves its frames
 * @param previousZxid the zxid of the record before the part
 * @param end the exclusive end offset
 */
record SegmentPart(long fileZxid, long salt, long previousZxid, long start, long end) {
    /** The least size of each part but the last. */
    static final long BYTES = 64 << 20;

    private static final String PREFIX = "part ";

    /** Returns the range of all frames of a file. */
    static SegmentPart whole(SegmentHeader header) {
        return new SegmentPart(
                header.firstZxid(), header.salt(), header.previousZxid(), SegmentHeader.BYTES, Long.MAX_VALUE);
    }

    /** Divides a file at offsets that do not change when it grows. Reads only the frames at these offsets. */
    static List<Segment> divide(Segment file, DiskVolume volume, long partBytes) {
        long length = volume.length();
        if (length <= partBytes) {
            return List.of(file);
        }
        SegmentHeader header = SegmentHeader.read(volume, file.firstZxid());
        FrameCursor cursor = new FrameCursor(volume, header, partBytes);
        List<Segment> parts = new ArrayList<>();
        SegmentPart rest = whole(header);
        long firstZxid = file.firstZxid();
        while (cursor.resynchronize(Math.min(length, cursor.end() + partBytes))) {
            if (cursor.nextRecord()) {
                // A restored copy of the file has the same salt, but may have grown with other records.
                parts.add(rest.toSegment(
                        firstZxid,
                        cursor.offset(),
                        Integer.toHexString(cursor.record().hashCode())));
                rest = new SegmentPart(rest.fileZxid, rest.salt, cursor.previousZxid(), cursor.offset(), rest.end);
                firstZxid = cursor.zxid();
                cursor.seek(cursor.offset() + partBytes);
            } else {
                // The search starts after the cursor's position, and must not skip the next frame.
                cursor.seek(cursor.offset());
            }
        }
        parts.add(rest.toSegment(firstZxid, rest.end, file.fingerprint()));
        return parts;
    }

    boolean isLast() {
        return end == Long.MAX_VALUE;
    }

    private Segment toSegment(long firstZxid, long endOffset, String version) {
        return new Segment(
                firstZxid,
                LongStream.of(fileZxid, salt, previousZxid, start, endOffset)
                        .mapToObj(Long::toString)
                        .collect(Collectors.joining(" ", PREFIX, ":" + version)));
    }

    /** Returns the range of an element of {@link #divide}, or empty for a whole file. */
    static Optional<SegmentPart> of(Segment segment) {
        String text = segment.fingerprint();
        if (!text.startsWith(PREFIX)) {
            return Optional.empty();
        }
        long[] fields = Stream.of(
                        text.substring(PREFIX.length(), text.indexOf(':')).split(" "))
                .mapToLong(Long::parseLong)
                .toArray();
        return Optional.of(new SegmentPart(fields[0], fields[1], fields[2], fields[3], fields[4]));
    }
}
