package io.zookit.server.data;

import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.DirectoryMoves;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.remote.RemoteStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes a new copy of the data into a database, and switches to it in one transaction. Used once. */
public final class RemoteReplacement implements DataReplacement {
    private final DataDirectory directory;
    private final List<String> kept = new ArrayList<>();
    private long nowMillis;

    /** @param directory the directories of a server whose storage is remote */
    public RemoteReplacement(DataDirectory directory) {
        this.directory = directory.withoutWrappers();
    }

    private Plugins load() {
        return directory.loadPlugins(Surroundings.ofMachine("tool"));
    }

    @Override
    public void prepare(String command, long nowMillis, Consumer<Storage> writer) {
        this.nowMillis = nowMillis;
        // The new copy is closed before the switch, so another storage holds the lease throughout.
        try (RemoteStorage owner = load().remoteStorage().orElseThrow()) {
            owner.acquireLease();
            Plugins staging = load();
            long copy;
            try (Storage fresh = staging.storage()) {
                copy = staging.remoteStorage().orElseThrow().stage();
                fresh.open();
                writer.accept(fresh);
            }
            owner.switchTo(copy).ifPresent(old -> kept.add("copy " + old + " of " + owner.location()));
        }
    }

    /** Sets aside the data of any local storage. Until then, a server on the database refuses these directories. */
    @Override
    public List<String> complete() {
        DirectoryInventory found = directory.scan();
        DirectoryMoves moves = new DirectoryMoves(directory.config());
        CreatedFiles created = CreatedFiles.since(directory.roots());
        try (Storage unopened = directory.load()) {
            for (String storage : found.othersWithData(directory.storage())) {
                // Otherwise a server with the old configuration, or ZooKeeper, would start empty.
                StorageOwnership.claim(directory.config(), unopened);
                for (Path entry : found.copyOf(storage).entries()) {
                    kept.add(moves.setAsideOutside(entry, nowMillis).toString());
                }
                directory.updateRollbackMarker();
            }
            return kept;
        } catch (IOException failure) {
            throw new StorageException("the database has the new data. Move the old files away: " + failure, failure);
        } finally {
            created.giveToOwners();
        }
    }

    @Override
    public Optional<String> pendingCommand() {
        return Optional.empty();
    }

    /** Deletes the copies that earlier replacements have set aside in the database, and returns their bytes. A server may be running. */
    public long deleteSetAside() {
        return load().remoteStorage().orElseThrow().deleteSetAside();
    }
}
