package io.zookit.storagehost;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.MemberRecordStore;
import java.nio.ByteBuffer;
import java.time.Instant;

/**
 * The latest zxid, epoch and timestamp in a storage. These values are compared to find which of two storages has the
 * newer data.
 *
 * @param zxid the newest transaction in the log and the snapshots, or 0 if there is none
 * @param epoch the server's accepted epoch, which is at least the epoch of the zxid
 * @param timeMillis the timestamp of the last transaction in the log, or 0 if the log is empty
 * @param givenAway whether the data was converted to another storage, which should serve it from then on
 */
public record StoredExtent(long zxid, long epoch, long timeMillis, boolean givenAway) {
    /** The name of the stored value with which a conversion records that another storage now has the data. */
    public static final String GIVEN_TO = "givenTo";

    /** The offset of the timestamp in a transaction header, after the session id, cxid and zxid. */
    private static final int TIME_AT = 20;
    /** The tolerated clock skew between machines. */
    private static final long CLOCKS_MILLIS = 5 * 60_000;

    /** Reads the extent of an open storage. */
    public static StoredExtent of(Storage storage) {
        long logged = storage.log().lastZxid();
        long zxid =
                storage.snapshots().zxids().stream().mapToLong(Long::longValue).reduce(logged, Math::max);
        long epoch =
                new MemberRecordStore(storage.values()::get, storage.values()::put, malformed -> {}).acceptedEpoch();
        return new StoredExtent(
                zxid,
                Math.max(epoch, Zxid.epoch(zxid)),
                logged == 0 ? 0 : timeOf(storage, logged),
                storage.values().get(GIVEN_TO) != null);
    }

    private static long timeOf(Storage storage, long zxid) {
        try (LogReader reader = storage.log().read(zxid - 1)) {
            if (!reader.next()) {
                return 0;
            }
            ByteBuffer record = reader.record();
            return record.getLong(record.position() + TIME_AT);
        }
    }

    /**
     * Returns whether this data is stale compared with that of another storage.
     *
     * @param other the extent of another storage of the same server
     */
    public boolean isOlderThan(StoredExtent other) {
        boolean wentOnElsewhere = timeMillis != 0 && other.timeMillis > timeMillis + CLOCKS_MILLIS;
        return other.zxid > zxid
                || other.epoch > epoch
                || wentOnElsewhere
                || (givenAway && !other.givenAway && other.zxid == zxid);
    }

    /** Returns a human-readable description. */
    @Override
    public String toString() {
        return Zxid.text(zxid) + ", epoch " + epoch
                + (timeMillis == 0 ? "" : ", last written " + Instant.ofEpochMilli(timeMillis))
                + (givenAway ? ", converted since" : "");
    }
}
