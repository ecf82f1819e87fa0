package io.zookit.cli.backup;

import io.zookit.cli.common.ConfiguredLines;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolException;
import io.zookit.kernel.StartException;
import io.zookit.model.Zxid;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.DataReplacement;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a stopped server has stored before a restore: possibly nothing, or unreadable data. It is locked until it is replaced or closed. */
final class OldData implements AutoCloseable {
    private final DataLocation place;
    private final String command;
    private final PrintWriter out;
    private @Nullable OpenData locked;
    private long epoch;

    /**
     * Completes an interrupted run of the command first. No server has used its result, which is therefore set aside too.
     *
     * @throws ToolException if there is data, and it may not be set aside
     */
    OldData(DataLocation place, String command, boolean setAside, PrintWriter out) {
        this.place = place;
        this.command = command;
        this.out = out;
        // The version of a dynamic file outlives the data.
        this.epoch = Zxid.epoch(ConfiguredLines.version(place.config()));
        boolean isReplaceable = place.resume(command, out).isPresent() || setAside;
        place.requireFilesInPlace();
        place.requireStopped();
        try {
            for (String storage : place.directory().scan().othersWithData(place.storage())) {
                inspect(place.directory().withStorage(storage), isReplaceable);
                close();
            }
            inspect(place.directory(), isReplaceable);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private void inspect(DataDirectory directory, boolean isReplaceable) {
        try {
            OpenData data = directory.open(OpenData.Access.DAMAGED);
            locked = data;
            epoch = Math.max(epoch, data.inspected().values().highestEpoch());
            if (data.inspected().isEmpty() && data.discardIfEmpty()) {
                locked = null;
                return;
            }
            if (!isReplaceable) {
                throw new ToolException(
                        "The server already has data. Nothing was changed. To replace it, add --set-aside.");
            }
            Storage readable = data.inspected().readable().orElseGet(data::storage);
            epoch = Math.max(epoch, StoredExtent.of(readable).epoch());
        } catch (StorageException | StartException failure) {
            // Local files can be set aside without their key or plugin, and their names show an epoch.
            List<Path> files = directory.files();
            boolean isDamage = failure instanceof StorageException unreadable && unreadable.isDamage();
            if (!isReplaceable || (files.isEmpty() && !isDamage)) {
                throw failure;
            }
            files.forEach(file -> epoch = Math.max(epoch, Zxid.epoch(StoredData.zxidOf(file))));
            out.println("Warning: the old data may have an epoch above " + epoch + ": " + failure.getMessage());
        }
    }

    /** Returns the highest epoch that the old data shows, or 0. */
    long epoch() {
        return epoch;
    }

    /** Writes new data, and only then sets the old data aside. No value is copied, so the server gets a new session secret. */
    void replace(Map<String, String> values, Consumer<Storage> writer) throws IOException {
        // The file would let the member vote without data, or despite a conflict.
        Files.deleteIfExists(place.config().dataDir().resolve("initialize"));
        DataReplacement replacement = place.directory().replacement();
        replacement.prepare(command, System.currentTimeMillis(), fresh -> {
            values.forEach((key, value) -> fresh.values().put(key, value.getBytes(StandardCharsets.UTF_8)));
            writer.accept(fresh);
            if (locked == null) {
                place.requireStopped();
            }
        });
        close();
        replacement.complete().forEach(folder -> out.println("The old data is kept in " + folder + "."));
    }

    @Override
    public void close() {
        if (locked != null) {
            locked.close();
            locked = null;
        }
    }
}
