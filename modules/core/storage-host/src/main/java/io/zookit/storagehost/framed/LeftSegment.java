package io.zookit.storagehost.framed;

import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The blob {@code left.FIRST.PREVIOUS.LAST}, which marks the newest segment as possibly damaged, but covered by a snapshot. It
 * records where the log ends. There is at most one, and only its name is read.
 */
record LeftSegment(LogSegment segment, long lastZxid) {
    private static final String PREFIX = "left.";
    private static final Pattern NAME =
            Pattern.compile(Pattern.quote(PREFIX) + LogSegment.ZXIDS + "\\.([0-9a-f]{1,16})");

    static @Nullable LeftSegment find(Blobs blobs) {
        return blobs.list(PREFIX, NAME).stream()
                .map(name -> new LeftSegment(LogSegment.of(name), Long.parseUnsignedLong(name.group(3), 16)))
                .findAny()
                .orElse(null);
    }

    void write(Blobs blobs) {
        blobs.append(name(), 0, ByteBuffer.allocate(0));
        blobs.sync(name());
    }

    void delete(Blobs blobs) {
        blobs.delete(name());
    }

    private String name() {
        return segment.name(PREFIX) + "." + Long.toHexString(lastZxid);
    }
}
