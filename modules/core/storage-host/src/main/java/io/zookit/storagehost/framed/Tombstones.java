package io.zookit.storagehost.framed;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the blobs that no restart needs. If the engine fails to delete one, the blob {@code deleted.NAME} hides it until a
 * retry succeeds, so that it does not block the purge of others. Thread-safe.
 */
final class Tombstones {
    private static final String PREFIX = "deleted.";
    private static final Pattern NAME =
            Pattern.compile(Pattern.quote(PREFIX) + "(log|snapshot)\\.[0-9a-f]+\\.[0-9a-f]+");

    private final BlobStore store;
    private final PluginCalls calls;
    private final Set<String> hidden = ConcurrentHashMap.newKeySet();
    private volatile boolean loaded;

    /** The failure of the last purge, if it could neither delete nor hide its blob. */
    private volatile @Nullable StorageException blocked;

    Tombstones(BlobStore store, PluginCalls calls) {
        this.store = store;
        this.calls = calls;
    }

    /** Lists the blobs that are not hidden. The first call finds the tombstones, and must precede any concurrent use. */
    List<String> visibleNames() {
        Set<String> before = Set.copyOf(hidden);
        List<String> names = calls.read("list the blobs", () -> List.copyOf(store.names()));
        if (!loaded) {
            names.stream().filter(NAME.asMatchPredicate()).forEach(name -> hidden.add(name.substring(PREFIX.length())));
            loaded = true;
        }
        return names.stream()
                .filter(name -> !before.contains(name) && !hidden.contains(name))
                .toList();
    }

    /** Durably deletes or hides a blob. */
    synchronized void purge(String name) {
        try {
            calls.run("delete " + name, () -> store.delete(name));
        } catch (StorageException undeletable) {
            hide(name, undeletable);
        }
        blocked = null;
    }

    private void hide(String name, StorageException undeletable) {
        String tombstone = PREFIX + name;
        try {
            calls.run("write " + tombstone, () -> {
                if (store.length(tombstone) == 0) {
                    store.append(tombstone, 0, Frame.encode(tombstone, 0, ByteBuffer.allocate(0)));
                }
                store.sync(tombstone);
            });
            hidden.add(name);
        } catch (StorageException unwritable) {
            undeletable.addSuppressed(
                    new StorageException("cannot hide the blob either: " + unwritable.getMessage(), null));
            blocked = undeletable;
            throw undeletable;
        }
    }

    /** Frees a name for a new blob. */
    void release(String name) {
        if (hidden.contains(name)) {
            calls.write("reuse " + name, () -> remove(name));
        }
    }

    /**
     * Tries again to delete each hidden blob.
     *
     * @param onDeleted runs after each success
     * @return a failure, if any purged blob remains
     */
    Optional<StorageException> retry(Runnable onDeleted) {
        StorageException remaining = blocked;
        for (String name : hidden) {
            try {
                calls.run("delete " + name, () -> remove(name));
                onDeleted.run();
            } catch (StorageException failure) {
                if (remaining == null || failure.isDamage()) {
                    remaining = failure;
                }
            }
        }
        return Optional.ofNullable(remaining);
    }

    private synchronized void remove(String name) throws Exception {
        if (hidden.contains(name)) {
            store.delete(name);
            store.delete(PREFIX + name);
            hidden.remove(name);
        }
    }
}
