package io.zookit.kernel;

import io.zookit.spi.storage.Storage;

/**
 * The latest zxid, epoch and timestamp in a storage, and whether its data was converted to another storage.
 *
 * @deprecated The server and its tools use this internally, and it has no public replacement. It keeps working.
 */
@Deprecated
public record StoredExtent(long zxid, long epoch, long timeMillis, boolean givenAway) {
    /** The name of the stored value with which a conversion records that another storage now has the data. */
    public static final String GIVEN_TO = io.zookit.storage.StoredExtent.GIVEN_TO;

    /** Reads the extent of an open storage. */
    public static StoredExtent of(Storage storage) {
        var extent = io.zookit.storage.StoredExtent.of(storage);
        return new StoredExtent(extent.zxid(), extent.epoch(), extent.timeMillis(), extent.givenAway());
    }

    @Override
    public String toString() {
        return new io.zookit.storage.StoredExtent(zxid, epoch, timeMillis, givenAway).toString();
    }
}
