package io.zookit.cli.data;

import io.zookit.cli.common.CreatedFiles;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.server.repair.DataSwap;
import io.zookit.spi.storage.Storage;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageOwnership;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The steps of a command that replaces a server's data through a {@link DataSwap}. New files get the owner of their directory. */
final class DataReplacement {
    private final DataLocation place;
    private final DataSwap swap;
    private final CreatedFiles created;

    DataReplacement(DataLocation place) {
        this.place = place;
        this.swap = new DataSwap(place.config());
        this.created = CreatedFiles.since(place.directories());
    }

    /**
     * Completes the swap of an interrupted run of a command, and fails on that of another command.
     *
     * @return what that run has passed to {@link #prepare}, if there was one
     */
    static Optional<String> resume(DataLocation place, String name, PrintWriter out) {
        if (!DataSwap.isPending(place.config())) {
            return Optional.empty();
        }
        String command = new DataSwap(place.config()).pendingCommand();
        if (!(command + " ").startsWith(name + " ")) {
            DataSwap.requireNonePending(place.config());
        }
        place.requireStopped();
        new DataReplacement(place).complete().forEach(folder -> out.println("The old data is kept in " + folder + "."));
        out.println("Completed the interrupted replacement of the data in "
                + place.config().dataDir() + ".");
        out.flush();
        return Optional.of(command);
    }

    /** Writes the new data beside the old, and commits the swap. Call this while the old data is locked. A failure changes nothing. */
    void prepare(ToolContext context, String command, long nowMillis, Consumer<Storage> writer) {
        DataSwap.requireNonePending(place.config());
        try {
            swap.discard();
            DataLocation staging = place.inSubdirectory(DataSwap.STAGING);
            CreatedFiles staged = CreatedFiles.since(staging.directories());
            try {
                write(staging, context, writer);
                staged.giveToOwners();
                swap.commit(command, nowMillis);
            } finally {
                if (!DataSwap.isPending(place.config())) {
                    swap.discard();
                    staged.removeEmpty();
                }
            }
        } catch (IOException failure) {
            throw failed(
                    failure,
                    failure instanceof AccessDeniedException
                            ? ". Run the command as a user who can write to dataDir and dataLogDir"
                            : "");
        }
    }

    private ToolException failed(IOException cause, String remedy) {
        return new ToolException("cannot replace the data in " + place.text() + ": " + cause + remedy);
    }

    private void write(DataLocation staging, ToolContext context, Consumer<Storage> writer) throws IOException {
        // A plugin may rely on its directories, because the server creates them.
        for (Path directory : staging.directories()) {
            Directories.create(directory);
        }
        // The record keeps the paths of the old storages, which an operator may move back.
        Path record = place.config().dataDir().resolve(StorageOwnership.FILE);
        if (Files.exists(record)) {
            Directories.replaceFile(staging.config().dataDir(), StorageOwnership.FILE, Files.readString(record));
        }
        try (DataLocation.Opened fresh = staging.openEmpty(context)) {
            writer.accept(fresh.storage());
            staging.claim(fresh.storage());
        }
        boolean hasNoFiles = !staging.hasFolder()
                && Directories.list(staging.config().dataDir()).stream()
                        .allMatch(entry -> entry.endsWith(StorageOwnership.FILE));
        if (hasNoFiles && !place.holdsData(context)) {
            throw new ToolException(
                    "the storage engine " + place.storage() + " has not kept the data; nothing was changed");
        }
    }

    /** Puts the new data in place, and returns the new places of the old data, which must be closed. */
    List<Path> complete() {
        try {
            return swap.complete();
        } catch (IOException failure) {
            throw failed(failure, ". No data is lost. Remove the cause, and repeat the command");
        } finally {
            created.giveToOwners();
        }
    }

    /** Gives the new files to the owners of their directories, and returns whether this user may do that. */
    boolean giveToOwners() {
        return created.giveToOwners().isEmpty();
    }
}
