package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.integrity.DataRepair;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.kernel.ClosingStack;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.Decision;
import io.zookit.server.data.DirectoryStorageLocation;
import io.zookit.server.data.IntegritySettings;
import io.zookit.server.data.RunningServerGuard;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.transport.TransportException;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.guard.GuardedStorage;
import io.zookit.storagehost.layout.StoredData;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The result of the second phase of the startup: the storage, which is locked and inspected, but not changed yet. */
record LockedData(DataDirectory directory, DirectoryStorageLocation location, DataRepair repair) {
    private static final Logger LOG = LoggerFactory.getLogger(ZookitServer.class);

    /** Opens the storage. If the data of an ensemble member is damaged, an empty storage takes its place. */
    static LockedData open(ValidatedServer server, ClosingStack running) {
        Config config = server.config();
        Plugins plugins = server.plugins();
        IntegrityOptions options = IntegritySettings.of(config, plugins.consensus() instanceof EnsembleConsensus);
        DataDirectory directory = new DataDirectory(config, plugins.loaded());
        DirectoryStorageLocation location = new DirectoryStorageLocation(
                directory,
                server.surroundings().clock(),
                () -> toInspect(
                        directory, server.surroundings(), options, plugins.newStorage(config, server.surroundings())));
        // If there is a lock file, another Zookit server is reported as such first.
        if (Files.notExists(StoredData.apacheFolder(config.dataDir()).resolve("lock"))) {
            requireNoZooKeeper(server);
        }
        DataRepair repair = new DataRepair(
                toInspect(directory, server.surroundings(), options, plugins.storage()), location, options);
        running.push(repair::close);
        plugins.remoteStorage().ifPresent(remote -> repair.requireLease(remote::leaseTerm));
        repair.open();
        // A tool may have held the lock until now.
        directory.requireNoPendingCommand();
        requireNoZooKeeper(server);
        LOG.info("Using the data in {}", repair.storage().location());
        return new LockedData(directory, location, repair);
    }

    /**
     * Requires a free client port if the storage is {@code files}. Apache ZooKeeper does not lock its files, so its port is the only sign that it
     * still uses them.
     */
    private static void requireNoZooKeeper(ValidatedServer server) {
        if (StorageSelection.name(server.config()).equals(StoredData.FILES)) {
            server.identity().clients().or(server.identity()::secureClients).ifPresent(LockedData::requireFree);
        }
    }

    private static void requireFree(InetSocketAddress clients) {
        RunningServerGuard.bindFailure(clients).ifPresent(failure -> {
            throw new TransportException(
                    "Cannot listen for clients on " + clients + ": " + failure.getMessage()
                            + ". If Apache ZooKeeper still runs with this configuration, stop it first.",
                    failure);
        });
    }

    /**
     * Returns the storage for an inspection. Opening a wrapper would truncate a damaged last write, so such files are inspected without the wrappers.
     */
    private static Storage toInspect(
            DataDirectory directory, Surroundings surroundings, IntegrityOptions options, Storage configured) {
        if (BasicKey.PLUGIN_STORAGE_WRAPPERS.text(directory.config()).isEmpty()
                || !(directory.decision() instanceof Decision.Start start
                        && start.content() != Decision.Content.NONE)) {
            return GuardedStorage.of(configured);
        }
        DataDirectory unwrapped = directory.withoutWrappers();
        try (Storage files = unwrapped.load(surroundings);
                InspectedData data = new InspectedData(files, options)) {
            boolean truncates =
                    data.storage().filter(view -> !view.repairs().isEmpty()).isPresent();
            if (data.isView() && truncates && !data.lostState().isEmpty()) {
                return GuardedStorage.of(new InspectionOnly(unwrapped.load(surroundings)));
            }
        } catch (StorageException failure) {
            LOG.debug(
                    "Cannot inspect the storage engine without its wrappers; opening them reports any error", failure);
        }
        return GuardedStorage.of(configured);
    }

    /** A storage without its wrappers, on which the server must not run. */
    private record InspectionOnly(Storage wrapped) implements ForwardingStorage {
        @Override
        public Optional<Storage> lockedView() {
            return wrapped.lockedView();
        }

        @Override
        public void open() {
            throw new StorageException(location() + " has changed during its inspection. Start the server again", null);
        }
    }
}
