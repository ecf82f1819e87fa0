package io.zookit.storagehost.remote;

import io.zookit.spi.storage.RemoteConnection;
import io.zookit.spi.storage.StorageException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Accesses a database without taking its lease, so a server may be running. It shows the blobs and the values of one moment, except for
 * those logs and snapshots that are purged later. A later value could exceed the log, and a later snapshot could be incomplete. Thread-safe.
 */
final class DatabaseView implements RemoteBlobs.Access, AutoCloseable {
    private final RetryingConnection connection;
    private final String location;
    private final Map<String, Long> lengths = new ConcurrentHashMap<>();
    private final Map<String, byte[]> values = new ConcurrentHashMap<>();

    DatabaseView(RetryingConnection connection, String location) {
        this.connection = connection;
        this.location = location;
    }

    /** Lists the blobs, reads the values, and returns the lease. Starts again if the owner replaces a value concurrently. */
    LeaseRecord open() {
        LeaseRecord lease =
                connection.call(open -> LeaseRecord.stored(open, location).completed(open));
        lengths.clear();
        lengths.putAll(connection.call(RemoteConnection::lengths));
        lengths.keySet().stream()
                .filter(blob -> blob.contains("/value."))
                .forEach(blob -> values.put(blob, connection.call(open -> open.read(blob, 0))));
        boolean isReplaced = values.values().removeIf(bytes -> bytes.length == 0);
        return isReplaced && !lengths.equals(connection.call(RemoteConnection::lengths)) ? open() : lease;
    }

    /** Deletes the copies that are set aside, and returns their size. Each deletion locks a lease that names a later copy. */
    long deleteSetAside() {
        long bytes = 0;
        for (var blob : connection.call(RemoteConnection::lengths).entrySet()) {
            bytes += connection.call(open -> deleteIfSetAside(open, blob.getKey())) ? blob.getValue() : 0;
        }
        return bytes;
    }

    private boolean deleteIfSetAside(RemoteConnection open, String blob) throws Exception {
        LeaseRecord lease;
        do {
            lease = LeaseRecord.stored(open, location);
        } while (LeaseRecord.copyOf(blob) < lease.copy() && !open.truncate(lease.text(), blob, 0));
        return LeaseRecord.copyOf(blob) < lease.copy();
    }

    @Override
    public Map<String, Long> lengths(boolean isListing) {
        if (isListing) {
            Map<String, Long> current = connection.call(RemoteConnection::lengths);
            lengths.keySet().removeIf(blob -> !current.containsKey(blob) && !values.containsKey(blob));
        }
        return lengths;
    }

    @Override
    public byte[] read(String blob, long offset) {
        byte[] value = values.get(blob);
        return value != null && offset == 0 ? value : connection.call(open -> open.read(blob, offset));
    }

    @Override
    public void append(String blob, long offset, byte[] bytes) {
        truncate(blob, offset);
    }

    /** Fails. Only the completion of an interrupted truncation writes while a storage is opened. */
    @Override
    public void truncate(String blob, long length) {
        throw new StorageException(
                "a server has not finished the repair of the log in " + location + ". Retry when one is running", null);
    }

    @Override
    public void close() {
        connection.disconnect();
    }
}
