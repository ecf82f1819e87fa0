package io.zookit.storagehost.framed;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One blob of the log, named {@code log.FIRST.PREVIOUS} in hexadecimal. Its records have consecutive zxids. The payload of a
 * frame is a sequence of records: long zxid, int length, bytes. An empty frame marks a clean shutdown.
 *
 * @param previousZxid the last record of the preceding segment, or 0 if the log was empty
 */
record LogSegment(long firstZxid, long previousZxid) {
    static final String PREFIX = "log.";
    static final String ZXIDS = "([0-9a-f]{1,16})\\.([0-9a-f]{1,16})";
    static final Pattern NAME = Pattern.compile(Pattern.quote(PREFIX) + ZXIDS);
    static final int RECORD_HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** Returns the segment of a name whose first groups are {@link #ZXIDS}. */
    static LogSegment of(Matcher name) {
        return new LogSegment(Long.parseUnsignedLong(name.group(1), 16), Long.parseUnsignedLong(name.group(2), 16));
    }

    String name() {
        return name(PREFIX);
    }

    String name(String prefix) {
        return prefix + Long.toHexString(firstZxid) + "." + Long.toHexString(previousZxid);
    }
}
