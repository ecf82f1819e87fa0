package io.zookit.server.data;

import io.zookit.integrity.IntegrityCheck;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.layout.DirectoryMoves;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Replaces data in local files. It writes the new data to {@value Directories#STAGING}, and {@link DirectoryMoves} puts that in place.
 *
 * @param flattens whether {@code mapdb} gets the flat layout, instead of keeping that of the directories
 */
public record DirectoryReplacement(DataDirectory directory, boolean flattens) implements DataReplacement {
    @Override
    public Optional<String> pendingCommand() {
        return ReplacementJournal.isCommandPending(directory.config())
                ? directory.journal().map(ReplacementJournal::command)
                : Optional.empty();
    }

    @Override
    public void prepare(String command, long nowMillis, Consumer<Storage> writer) {
        directory.requireNoPendingCommand();
        DirectoryMoves moves = new DirectoryMoves(directory.config());
        DataDirectory staging = directory.with(moves.staging()).withoutWrappers();
        try {
            moves.discardStaging();
            CreatedFiles staged = CreatedFiles.since(staging.roots());
            try {
                moves.createStaging(flattens);
                write(staging, writer);
                staged.giveToOwners();
                moves.commit(command, nowMillis, flattens);
            } finally {
                if (!ReplacementJournal.isCommandPending(directory.config())) {
                    moves.discardStaging();
                    staged.removeEmpty();
                }
            }
        } catch (AccessDeniedException failure) {
            throw failed(failure, ". Run the command as a user who can write to dataDir and dataLogDir");
        } catch (IOException failure) {
            throw failed(failure, "");
        }
    }

    private void write(DataDirectory staging, Consumer<Storage> writer) throws IOException {
        try (OpenData fresh = staging.open(OpenData.Access.WRITABLE)) {
            if (!IntegrityCheck.isEmpty(fresh.storage())) {
                throw new StorageException(
                        fresh.storage().location() + " already contains data; nothing was changed", null);
            }
            writer.accept(fresh.storage());
            StorageOwnership.claim(staging.config(), fresh.storage());
        }
        boolean hasNoFiles = !staging.hasFolder()
                && Directories.list(staging.config().dataDir()).stream()
                        .allMatch(entry -> entry.endsWith(StorageOwnership.FILE));
        if (hasNoFiles && !directory.holdsData()) {
            throw new StorageException(
                    "the storage engine " + directory.storage() + " has not kept the data; nothing was changed", null);
        }
    }

    @Override
    public List<String> complete() {
        CreatedFiles created = CreatedFiles.since(directory.roots());
        try {
            List<Path> kept = new DirectoryMoves(directory.config())
                    .complete(directory.journal().orElseThrow());
            return kept.stream().map(Path::toString).toList();
        } catch (IOException failure) {
            throw failed(failure, ". No data is lost. Remove the cause, and repeat the command");
        } finally {
            created.giveToOwners();
        }
    }

    private StorageException failed(IOException cause, String remedy) {
        return new StorageException(
                "cannot replace the data in " + directory.config().dataDir() + ": " + cause + remedy, cause);
    }
}
