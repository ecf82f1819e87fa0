package io.zookit.storagehost.remote;

import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.StorageException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lease that a database stores beside the blobs.
 *
 * @param owner a random number that identifies one run of a server or a tool
 * @param generation increases with each change of the record
 * @param millis the duration of the owner's lease, or 0 if it has been released
 * @param hasData whether the current copy had a blob at the last renewal
 * @param copy the number of the current copy of the data. Lower ones are set aside, and higher ones are incomplete
 * @param hasLostWrites whether an owner has found that an acknowledged write is missing from that copy
 */
record LeaseRecord(long owner, long generation, long millis, boolean hasData, long copy, boolean hasLostWrites) {
    /** The state of a database without a record. */
    static final LeaseRecord NONE = new LeaseRecord(0, 0, 0, false, 1, false);

    private static final Pattern FORM =
            Pattern.compile("format=1 owner=N generation=N millis=N data=(true|false) copy=N lost=(true|false)"
                    .replace("N", "(0|[1-9][0-9]{0,17})"));

    static LeaseRecord stored(RemoteConnection open, String location) throws Exception {
        String text = open.lease();
        if (text.isEmpty()) {
            return NONE;
        }
        Matcher fields = FORM.matcher(text);
        if (!fields.matches()) {
            throw new StorageException("the lease in " + location + " was edited, or needs a later release", null);
        }
        return new LeaseRecord(
                Long.parseLong(fields.group(1)),
                Long.parseLong(fields.group(2)),
                Long.parseLong(fields.group(3)),
                Boolean.parseBoolean(fields.group(4)),
                Long.parseLong(fields.group(5)),
                Boolean.parseBoolean(fields.group(6)));
    }

    /**
     * Sets the mark if either the record or its blobs are missing, as after a partial restore of the database. Without a record, the newest
     * copy counts as the current one.
     */
    LeaseRecord completed(RemoteConnection open) throws Exception {
        if (hasData && !withDataOf(open.lengths()).hasData()) {
            return withCopy(copy, true);
        }
        long newest = equals(NONE) ? newestCopy(open.lengths()) : 0;
        return newest == 0 ? this : withCopy(newest, true);
    }

    String text() {
        return equals(NONE)
                ? ""
                : "format=1 owner=" + owner + " generation=" + generation + " millis=" + millis + " data=" + hasData
                        + " copy=" + copy + " lost=" + hasLostWrites;
    }

    /** Returns the next generation, which belongs to the given owner. */
    LeaseRecord next(long nextOwner, long nextMillis) {
        return new LeaseRecord(nextOwner, generation + 1, nextMillis, hasData, copy, hasLostWrites);
    }

    LeaseRecord withCopy(long number, boolean isMarked) {
        return new LeaseRecord(owner, generation, millis, hasData, number, isMarked);
    }

    LeaseRecord withDataOf(Map<String, Long> blobs) {
        boolean hasBlob = blobs.keySet().stream().anyMatch(blob -> copyOf(blob) == copy);
        return new LeaseRecord(owner, generation, millis, hasBlob, copy, hasLostWrites);
    }

    /** Returns the copy that a blob belongs to. The database names it {@code COPY/NAME}. */
    static long copyOf(String blob) {
        return Long.parseLong(blob.substring(0, blob.indexOf('/')));
    }

    /** Returns the highest copy that any of the blobs belongs to, or 0. */
    static long newestCopy(Map<String, Long> blobs) {
        return blobs.keySet().stream().mapToLong(LeaseRecord::copyOf).max().orElse(0);
    }
}
