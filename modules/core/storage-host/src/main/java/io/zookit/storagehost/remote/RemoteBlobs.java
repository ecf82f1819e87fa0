package io.zookit.storagehost.remote;

import io.zookit.spi.storage.BlobStore;
import java.util.List;
import java.util.Map;

/** One numbered copy of the data in a database. The log and the snapshots share its blobs. Thread-safe. */
record RemoteBlobs(Access database, long copy) implements BlobStore {
    /** The blobs of all copies. */
    interface Access {
        /** Returns the length of each blob. Unless {@code isListing} is true, the result may be that of an earlier call. */
        Map<String, Long> lengths(boolean isListing);

        byte[] read(String blob, long offset);

        /** Appends durably. */
        void append(String blob, long offset, byte[] bytes);

        /** Shortens a blob durably. The length 0 deletes it. */
        void truncate(String blob, long length);
    }

    @Override
    public List<String> names() {
        return database.lengths(true).keySet().stream()
                .filter(blob -> LeaseRecord.copyOf(blob) == copy)
                .map(blob -> blob.substring(blob("").length()))
                .toList();
    }

    @Override
    public long length(String name) {
        return database.lengths(false).getOrDefault(blob(name), 0L);
    }

    @Override
    public void append(String name, long offset, byte[] bytes) {
        database.append(blob(name), offset, bytes);
    }

    @Override
    public void sync(String name) {}

    @Override
    public byte[] read(String name, long offset) {
        return database.read(blob(name), offset);
    }

    @Override
    public void truncate(String name, long length) {
        database.truncate(blob(name), length);
    }

    @Override
    public void delete(String name) {
        truncate(name, 0);
    }

    private String blob(String name) {
        return copy + "/" + name;
    }
}
