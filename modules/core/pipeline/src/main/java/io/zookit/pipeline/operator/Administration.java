package io.zookit.pipeline.operator;

import io.zookit.model.Id;
import io.zookit.model.ZnodePath;
import io.zookit.monitoring.Inspection;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.operation.AccessControl;
import io.zookit.operation.SnapshotPermissions;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CallerAccess.Privilege;
import io.zookit.spi.metrics.Clearance;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Implements the administrative operations on a server's data: snapshot and restore, and their authorization. The
 * calling thread blocks, while the state thread does its part in short tasks.
 */
public final class Administration implements StateAccess, AutoCloseable {
    /** The identity with which a plugin acts on its own behalf. */
    private static final List<Id> SUPERUSER = List.of(new Id("super", ""));

    private final Inspection inspection;
    private final PipelineFacts facts;
    private final AccessControl access;
    private final SessionlessAuthenticator authenticator;
    private final Snapshots snapshots;
    private final SnapshotRestorer restorer;
    private final DiskSpaceMonitor diskSpace;
    private final MemoryAccount memory;
    private final AtomicBoolean restoring = new AtomicBoolean();

    public Administration(
            Inspection inspection,
            PipelineFacts facts,
            AccessControl access,
            SessionlessAuthenticator authenticator,
            Snapshots snapshots,
            SnapshotRestorer restorer,
            DiskSpaceMonitor diskSpace,
            MemoryAccount memory) {
        this.inspection = inspection;
        this.facts = facts;
        this.access = access;
        this.authenticator = authenticator;
        this.snapshots = snapshots;
        this.restorer = restorer;
        this.diskSpace = diskSpace;
        this.memory = memory;
    }

    @Override
    public Optional<CallerAccess> authenticate(PeerFacts client, String scheme, byte[] credentials) {
        List<Id> identities = authenticator.authenticate(client, scheme, credentials);
        return accessIf(!identities.isEmpty() && required().admits(client, identities), identities);
    }

    @Override
    public Optional<CallerAccess> guestAccess(PeerFacts client) {
        List<Id> identities = authenticator.sessionIdentities(client, "", new byte[0]);
        return accessIf(required().admits(client, identities), identities);
    }

    @Override
    public Optional<CallerAccess> userAccess(PeerFacts client, String scheme, byte[] credentials) {
        List<Id> identities = authenticator.sessionIdentities(client, scheme, credentials);
        return accessIf(required().hasScheme(identities) || required().admits(client, identities), identities);
    }

    private RequiredCredentials required() {
        return facts.options().limits().credentials();
    }

    private Optional<CallerAccess> accessIf(boolean isAdmitted, List<Id> identities) {
        return isAdmitted ? Optional.of(new AuthenticatedCaller(identities)) : Optional.empty();
    }

    @Override
    public Clearance clearance(PeerFacts client, String scheme, byte[] credentials) {
        return authenticate(client, scheme, credentials)
                .map(caller -> caller.has(Privilege.SNAPSHOT) && caller.has(Privilege.RESTORE)
                        ? Clearance.GRANTED
                        : Clearance.DENIED)
                .orElse(Clearance.UNPROVED);
    }

    @Override
    public Optional<String> denyingAuthorizer(
            PeerFacts client, String scheme, byte[] credentials, String path, int permissions) {
        if (!access.hasAuthorizers()) {
            return Optional.empty();
        }
        List<Id> identities = authenticator.sessionIdentities(client, scheme, credentials);
        return inspection.callOnStateThread(() -> access.explainDenial(identities, path, permissions));
    }

    private final class AuthenticatedCaller implements CallerAccess {
        private final List<Id> identities;
        private final SnapshotPermissions permissions;

        AuthenticatedCaller(List<Id> identities) {
            this.identities = identities;
            this.permissions = new SnapshotPermissions(access, identities);
        }

        @Override
        public boolean has(Privilege privilege) {
            if (AccessControl.isSuper(identities)) {
                return true;
            }
            return switch (privilege) {
                case MANAGE -> readTree(this::hasFullAccess);
                // The ACLs are evaluated on the calling thread, because there can be very many.
                case SNAPSHOT ->
                    has(Privilege.MANAGE) && readTree(DataTree::acls).stream().allMatch(permissions::mayDownload);
                case RESTORE ->
                    has(Privilege.MANAGE)
                            && readTree(DataTree::aclsWithoutConfig).stream().allMatch(permissions::mayReplace);
                case HISTORY -> false;
            };
        }

        private boolean hasFullAccess(DataTree tree) {
            Znode root = tree.find(ZnodePath.ROOT);
            return root != null && access.allowsFullAccess(root.acl(), identities);
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            return inspection.run(command, parameters, identities);
        }

        @Override
        public StoredSnapshot takeSnapshot() {
            return new CheckedSnapshot(Administration.this.takeSnapshot(), permissions);
        }

        @Override
        public long restore(Consumer<SnapshotSink> content) {
            if (!restoring.compareAndSet(false, true)) {
                throw new ServerBusyException("a restore is already in progress on this server");
            }
            try {
                return restorer.restore(content.andThen(loaded -> requireRestorePrivilege()), permissions);
            } finally {
                restoring.set(false);
            }
        }

        /** Repeats the check after the upload, which the caller can prolong. */
        private void requireRestorePrivilege() {
            if (!has(Privilege.RESTORE)) {
                throw new ServerBusyException(
                        "a client has protected a znode during the upload. Nothing has changed; repeat the command as the superuser");
            }
        }
    }

    private <T> T readTree(Function<DataTree, T> query) {
        return inspection.callOnStateThread(() -> query.apply(facts.state().tree()));
    }

    /** A reference to a stored snapshot. */
    private record SnapshotReference(SnapshotStore store, long zxid) implements StoredSnapshot {
        @Override
        public void read(SnapshotSink sink) {
            store.read(zxid, sink);
        }
    }

    @Override
    public StoredSnapshot takeSnapshot() {
        return takeSnapshot(false);
    }

    /**
     * Takes a snapshot after which the caller purges, even if free space is low.
     *
     * @param endsLogFile whether the purge must also be able to delete the current log file
     * @return the zxid up to which the log is no longer needed
     * @throws ServerBusyException if the snapshot cannot be taken
     */
    public long takeSnapshotToReclaim(boolean endsLogFile) {
        long zxid = takeSnapshot(true).zxid();
        // The old file of a busy server ends after the first snapshot, so only a second one covers all of it.
        // A snapshot from before the startup is replaced too, because it may need an old encryption key.
        if (endsLogFile && !(releaseLog(zxid) && snapshots.statistics().hasWritten())) {
            // The second snapshot may need the space of the older files.
            snapshots.purge(1);
            var _ = releaseLog(writeSnapshot(inspection.callOnStateThread(facts::lastZxid), true)
                    .zxid());
        }
        return zxid;
    }

    private boolean releaseLog(long snapshotZxid) {
        return SnapshotStore.verify(facts.parts().storage().snapshots(), snapshotZxid, () -> {})
                        .isEmpty()
                && facts.parts().repair().releaseLog(snapshotZxid);
    }

    /**
     * Takes a snapshot even if one of the current state exists, because that one may be damaged.
     *
     * @return its zxid
     * @throws ServerBusyException if the snapshot cannot be taken
     */
    public long rewriteSnapshot() {
        return writeSnapshot(inspection.callOnStateThread(facts::lastZxid), false)
                .zxid();
    }

    private StoredSnapshot takeSnapshot(boolean toReclaim) {
        SnapshotStore store = facts.parts().storage().snapshots();
        long zxid = inspection.callOnStateThread(facts::lastZxid);
        return facts.lastSnapshot().zxid() == zxid && store.zxids().contains(zxid)
                ? new SnapshotReference(store, zxid)
                : writeSnapshot(zxid, toReclaim);
    }

    private StoredSnapshot writeSnapshot(long zxid, boolean toReclaim) {
        SnapshotStore store = facts.parts().storage().snapshots();
        diskSpace.measure();
        SnapshotAt before = facts.lastSnapshot();
        var _ = inspection.callOnStateThread(() -> requestSnapshot(zxid, toReclaim));
        boolean isIdle = false;
        while (!isIdle) {
            Inspection.pause();
            // Check for idleness before reading the last snapshot. If no snapshot is in progress, any snapshot that has
            // completed is then already recorded.
            isIdle = inspection.callOnStateThread(() -> snapshots.isIdle());
            SnapshotAt last = facts.lastSnapshot();
            if (last != before && last.zxid() >= zxid) {
                return new SnapshotReference(store, last.zxid());
            }
        }
        throw new ServerBusyException(
                "the snapshot could not be written, or an election interrupted it; see the server log");
    }

    /** Requests a snapshot, or throws. The result only satisfies {@link Inspection#callOnStateThread}. */
    private boolean requestSnapshot(long zxid, boolean toReclaim) {
        if (!facts.serves()) {
            throw new ServerBusyException("cannot take a snapshot while there is no leader");
        }
        if (!snapshots.requestIfRoom(zxid, toReclaim)) {
            throw new ServerBusyException("not enough free disk space for a snapshot");
        }
        return true;
    }

    @Override
    public long restore(Consumer<SnapshotSink> content) {
        return new AuthenticatedCaller(SUPERUSER).restore(content);
    }

    @Override
    public int shedConnections(int percentage) {
        if (percentage < 0 || percentage > 100) {
            throw new IllegalArgumentException("percentage must be from 0 to 100, but is " + percentage);
        }
        return inspection.callOnStateThread(() -> ConnectionShedder.shed(
                facts.server().connections(), percentage, facts.parts().random()));
    }

    @Override
    public boolean tryChargeMemory(long bytes) {
        return memory.tryChargePlugin(bytes);
    }

    @Override
    public void chargeMemory(long bytes) {
        memory.chargePlugin(bytes);
    }

    /** Stops the threads of the authentication schemes. */
    @Override
    public void close() {
        authenticator.close();
    }
}
