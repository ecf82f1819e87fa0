package io.zookit.server.data;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * What a shadow has verified, across restarts, repairs and purges. It is stored as one line in the data directory.
 *
 * @param sinceMillis when the shadow was first synchronized, or 0
 * @param untilMillis when it was last seen synchronized, or 0
 * @param verified the number of transactions after which its digest was that of the leader
 * @param mismatches a lower bound of the number of times that the digests began to differ
 * @param firstMismatchZxid the zxid of the first mismatch, or 0
 * @param lastMismatchZxid the zxid of the last mismatch, or 0
 * @param differs whether the digests still differ
 */
public record ShadowRecord(
        long sinceMillis,
        long untilMillis,
        long verified,
        long mismatches,
        long firstMismatchZxid,
        long lastMismatchZxid,
        boolean differs) {
    private static final String FILE = "shadow-record";

    /** Reads the record, which is empty if the shadow has never been synchronized. */
    public static ShadowRecord read(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE);
        if (Files.notExists(file)) {
            return new ShadowRecord(0, 0, 0, 0, 0, 0, false);
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (!text.matches("([0-9a-f]{1,16} ){6}[01]\n")) {
            throw new IOException(file + " is corrupt. Delete it to restart the count");
        }
        long[] values = Stream.of(text.strip().split(" "))
                .mapToLong(HexFormat::fromHexDigitsToLong)
                .toArray();
        return new ShadowRecord(values[0], values[1], values[2], values[3], values[4], values[5], values[6] == 1);
    }

    /** Returns this record with further results. A mismatch that it already contains is not counted again. */
    public ShadowRecord plus(long nowMillis, long matches, long mismatchZxid, boolean stillDiffers) {
        boolean isNew = mismatchZxid > lastMismatchZxid;
        // After a restart, a lasting difference shows again at a later zxid. Only a match ends it.
        boolean lasts = differs && matches == 0;
        return new ShadowRecord(
                sinceMillis == 0 ? nowMillis : sinceMillis,
                nowMillis,
                verified + matches,
                mismatches + (isNew && !lasts ? 1 : 0),
                mismatches == 0 ? mismatchZxid : firstMismatchZxid,
                Math.max(mismatchZxid, lastMismatchZxid),
                stillDiffers || lasts);
    }

    /** Replaces the stored record atomically. */
    public void write(Path dataDirectory) throws IOException {
        String text = "%x %x %x %x %x %x %x"
                .formatted(
                        sinceMillis,
                        untilMillis,
                        verified,
                        mismatches,
                        firstMismatchZxid,
                        lastMismatchZxid,
                        differs ? 1 : 0);
        Directories.replaceFile(dataDirectory, FILE, text + "\n");
    }
}
