package io.zookit.storagehost.framed;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A plugin's {@link BlobStore}, whose methods throw only {@link StorageException}. Thread-safe.
 *
 * @param hasGarbage whether a blob has been deleted since the space was last reclaimed
 */
record Blobs(BlobStore store, PluginCalls calls, Tombstones tombstones, AtomicBoolean hasGarbage) {
    Blobs(BlobStore store, PluginCalls calls) {
        // The previous process may have ended before it had reclaimed the space of its deletions.
        this(store, calls, new Tombstones(store, calls), new AtomicBoolean(true));
    }

    /**
     * Returns a match for each name that starts with a prefix. Ignores a valid name with a suffix such as {@code .sha256}.
     *
     * @throws StorageException if such a name has another form, so that data in another format is never ignored
     */
    List<Matcher> list(String prefix, Pattern form) {
        List<Matcher> found = new ArrayList<>();
        for (String name : tombstones.visibleNames()) {
            Matcher match = form.matcher(name);
            if (match.matches()) {
                found.add(match);
            } else if (name.startsWith(prefix) && !name.matches(form.pattern() + "[^0-9A-Za-z].*")) {
                throw new StorageException(
                        describe(name)
                                + " was not written by this storage engine. Use the plugin that wrote it, or move it away",
                        null);
            }
        }
        return found;
    }

    long length(String name) {
        return calls.read("measure " + name, () -> store.length(name));
    }

    /** Returns the length, or 0 if the blob is damaged, which must not prevent its purge. */
    long lengthIfIntact(String name) {
        try {
            return length(name);
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            return 0;
        }
    }

    byte[] read(String name, long offset) {
        return calls.read("read " + name, () -> Objects.requireNonNull(store.read(name, offset), "read returned null"));
    }

    /** Appends one frame, and returns the new length of the blob. */
    long append(String name, long offset, ByteBuffer payload) {
        if (offset == 0) {
            tombstones.release(name);
        }
        byte[] frame = Frame.encode(name, offset, payload);
        calls.write("append to " + name, () -> store.append(name, offset, frame));
        return offset + frame.length;
    }

    /** Appends and syncs one frame. After a failure it removes the frame, which a restart could otherwise mistake for durable. */
    void appendOrUndo(String name, long offset, ByteBuffer payload) {
        try {
            append(name, offset, payload);
            sync(name);
        } catch (StorageException failure) {
            try {
                truncate(name, offset);
            } catch (StorageException alsoFailed) {
                failure.addSuppressed(alsoFailed);
            }
            throw failure;
        }
    }

    void sync(String name) {
        calls.write("sync " + name, () -> store.sync(name));
    }

    /** Shortens a blob, or deletes it if nothing remains. */
    void truncate(String name, long length) {
        if (length == 0) {
            delete(name);
        } else {
            calls.write("truncate " + name, () -> store.truncate(name, length));
        }
    }

    void delete(String name) {
        calls.write("delete " + name, () -> store.delete(name));
        hasGarbage.set(true);
    }

    /** Deletes a blob that no restart needs. Its damage must therefore not prevent one. */
    void purge(String name) {
        tombstones.purge(name);
        hasGarbage.set(true);
    }

    /** Frees as much space as possible, and then throws if a purged blob remains. */
    void reclaimSpace() {
        Optional<StorageException> remaining = tombstones.retry(() -> hasGarbage.set(true));
        compact();
        if (remaining.isPresent()) {
            throw remaining.get();
        }
    }

    private void compact() {
        if (!hasGarbage.getAndSet(false)) {
            return;
        }
        try {
            calls.run("reclaim the space of deleted blobs", store::reclaimSpace);
        } catch (StorageException failure) {
            hasGarbage.set(true);
            throw failure;
        }
    }

    /** Returns the blobs that the server has written. A store may also list other files. */
    List<String> ownNames() {
        return tombstones.visibleNames().stream()
                .filter(name -> name.matches("(log|snapshot|tail|left|value)(\\.[0-9a-f]+){2,3}"))
                .toList();
    }

    void copyTo(Blobs target) {
        List<String> names = new ArrayList<>(ownNames());
        // One store may serve both the log and the snapshots.
        names.removeAll(target.ownNames());
        for (String name : names) {
            long length = 0;
            while (true) {
                long offset = length;
                byte[] part = read(name, offset);
                if (part.length == 0) {
                    break;
                }
                target.calls.write("append to " + name, () -> target.store.append(name, offset, part));
                length += part.length;
            }
            if (length > 0) {
                target.sync(name);
            }
        }
    }

    String describe(String name) {
        return name + " in " + calls.location();
    }

    CorruptStorageException corrupt(String name, long offset, String problem) {
        return new CorruptStorageException(describe(name) + " is corrupt at offset " + offset + ": " + problem);
    }
}
