package io.zookit.storagehost.remote;

import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.RemoteByteStorage;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.framed.FramedStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A complete storage on a {@link RemoteByteStorage}, which uses no local file. It holds the lease while it is open. Unless
 * {@link #awaitLease} was called, it behaves as a tool: it fails if the database is unreachable, or if another process renews the lease.
 */
public final class RemoteStorage implements ForwardingStorage {
    private static final int RENEWALS_PER_LEASE = 5;
    private static final long OWNER_BOUND = 1_000_000_000_000_000_000L;

    /** Starts the name of a blob that lists the codecs of an encoded copy. Without it, the data would look corrupt to other codecs. */
    private static final String CODECS = "codecs.";

    private final RemoteByteStorage plugin;
    private final PluginContext context;
    private LeasedDatabase database;
    private @Nullable ScheduledExecutorService renewals;
    private volatile FramedStorage wrapped;
    private volatile boolean isServer;
    private volatile String codecs = "";

    /** The number of the new copy that this storage writes, or 0 if it has the current one. */
    private long stagedCopy;

    /** Creates the unopened storage, without I/O. */
    public RemoteStorage(RemoteByteStorage plugin, PluginContext context) {
        this.plugin = plugin;
        this.context = context;
        this.database =
                new LeasedDatabase(plugin, context.random().nextLong(1, OWNER_BOUND), context.clock(), Thread::sleep);
        this.wrapped = new FramedStorage(blobs(), plugin.location(), context.clock());
    }

    @Override
    public Storage wrapped() {
        return wrapped;
    }

    @Override
    public List<Path> paths() {
        return List.of();
    }

    /** Returns where the data is and how to back it up, without a final period. */
    public String backupAdvice() {
        return "the data is in " + location()
                + ", so copying dataDir saves nothing. Back up that database, or use bin/zkTool.sh backup";
    }

    /** Names the codecs around this unopened storage, from the outermost. It refuses data that has other codecs. */
    public void requireCodecs(List<String> ids) {
        codecs = String.join(".", ids);
    }

    /** Opens a copy without changing it, unless it has other codecs. */
    private void read(RemoteBlobs blobs) {
        List<String> names = blobs.names();
        String stored = names.stream()
                .filter(name -> name.startsWith(CODECS))
                .map(name -> name.substring(CODECS.length()))
                .collect(Collectors.joining());
        if (!names.isEmpty() && !stored.equals(codecs)) {
            String prefix = stored.isEmpty() ? "no codec" : stored.replace('.', '+') + "+";
            throw new StorageException(
                    location() + " was written with " + prefix
                            + " in plugin.storage. Use the same value, or convert the data to another name",
                    null);
        }
        wrapped = new FramedStorage(blobs, plugin.location(), context.clock());
        wrapped.openForReading();
    }

    /** Lets this unopened storage and another one of the same tool, with the same location, be open at the same time. */
    public synchronized void shareLease(RemoteStorage other) {
        database = other.database;
    }

    /** Waits until the database is reachable and this server has the lease. From then on, calls wait out every temporary failure. */
    public void awaitLease() {
        isServer = true;
        acquireLease();
    }

    /** Takes the lease until this storage is closed, unless it has it. */
    public synchronized void acquireLease() {
        if (renewals == null) {
            database.acquire(isServer);
            long pause = plugin.leaseMillis() / RENEWALS_PER_LEASE;
            renewals = Executors.newSingleThreadScheduledExecutor(context.threads("lease"));
            // A failure ends the renewals. The database reports it to every later call.
            var _ = renewals.scheduleWithFixedDelay(database::renew, 0, pause, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Returns 0 while the lease is not valid, and otherwise a number that changes after each lapse. Thread-safe, and never blocks.
     *
     * @throws StorageException if the lease is lost for good
     */
    public long leaseTerm() {
        return database.term();
    }

    /** Returns whether {@link #awaitLease} reaches the database, and waits only for another owner. Thread-safe, and never blocks. */
    public boolean isStandby() {
        return database.isStandby();
    }

    @Override
    public Optional<Storage> lockedView() {
        acquireLease();
        return Optional.of(new View(this, this::openForReading, () -> {}));
    }

    private synchronized void openForReading() {
        if (wrapped.archive().isEmpty()) {
            read(blobs());
        }
        if (stagedCopy == 0) {
            requireUnmarked(database.lease());
        }
    }

    private RemoteBlobs blobs() {
        return new RemoteBlobs(database, stagedCopy == 0 ? database.lease().copy() : stagedCopy);
    }

    /** Reports the mark as damage, so that a startup and the tools refuse the data, and a salvage can still read it. */
    private void requireUnmarked(LeaseRecord lease) {
        if (lease.hasLostWrites()) {
            throw new CorruptStorageException(location() + " has lost acknowledged writes, or its lease");
        }
    }

    @Override
    public synchronized void open() {
        acquireLease();
        openForReading();
        if (!codecs.isEmpty() && blobs().names().isEmpty()) {
            blobs().append(CODECS + codecs, 0, new byte[1]);
        }
        wrapped.open();
    }

    @Override
    public Optional<Storage> readOnlyView() {
        RemoteStorage view = new RemoteStorage(plugin, context);
        view.codecs = codecs;
        DatabaseView access = newView();
        Runnable opening = () -> {
            LeaseRecord lease = access.open();
            view.read(new RemoteBlobs(access, lease.copy()));
            requireUnmarked(lease);
        };
        return Optional.of(new View(view, opening, access::close));
    }

    private DatabaseView newView() {
        return new DatabaseView(new RetryingConnection(plugin, context.clock(), Thread::sleep), location());
    }

    /** Takes the lease, and makes this unopened storage write a new, empty copy of the data. Returns the number of that copy. */
    public synchronized long stage() {
        acquireLease();
        stagedCopy = database.unusedCopy();
        return stagedCopy;
    }

    /** Makes a complete copy the current one in one transaction, under the lease. Returns the number of the old copy, unless it had no blobs. */
    public synchronized Optional<Long> switchTo(long copy) {
        long old = database.lease().copy();
        database.switchTo(copy);
        return new RemoteBlobs(database, old).names().isEmpty() ? Optional.empty() : Optional.of(old);
    }

    /** Deletes the copies that are set aside, and returns their bytes. A server may be running. */
    public long deleteSetAside() {
        try (DatabaseView access = newView()) {
            return access.deleteSetAside();
        }
    }

    @Override
    public void closesSoon() {
        if (isServer) {
            database.stopRetrying();
        }
    }

    @Override
    public synchronized void close() {
        closesSoon();
        try (ScheduledExecutorService _ = renewals) {
            wrapped.close();
        } finally {
            if (renewals != null) {
                renewals = null;
                database.release();
            }
        }
    }

    private record View(Storage wrapped, Runnable opening, Runnable closing) implements ForwardingStorage {
        @Override
        public void open() {
            opening.run();
        }

        @Override
        public void close() {
            closing.run();
        }
    }
}
