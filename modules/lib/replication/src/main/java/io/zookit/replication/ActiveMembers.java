package io.zookit.replication;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.Membership;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the active ensemble membership. When the membership changes, this class updates the connections to other
 * servers, the client address of this server, and the stored copy of the membership. Not thread-safe; used by the event
 * loop.
 */
final class ActiveMembers {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveMembers.class);

    private final MemberSettings settings;
    private final EnsembleReplica replica;
    private final StorageBridge bridge;
    private final StoredMembership stored;
    private final MemberRuntime runtime;
    private Membership current;
    /** Whether a membership with a version has listed this server since it started. */
    private boolean hasBeenMember;
    /** Written by the log thread. */
    private volatile boolean editIsUnapplied;

    /**
     * Creates the holder.
     *
     * @param current the active membership at startup
     */
    ActiveMembers(
            MemberSettings settings,
            EnsembleReplica replica,
            StorageBridge bridge,
            StoredMembership stored,
            MemberRuntime runtime,
            Membership current) {
        this.settings = settings;
        this.replica = replica;
        this.bridge = bridge;
        this.stored = stored;
        this.runtime = runtime;
        this.current = current;
        this.hasBeenMember = isVersionedAndListsThisServer(current);
    }

    private boolean isVersionedAndListsThisServer(Membership members) {
        return !members.isUnversioned() && members.member(settings.zab().serverId()) != null;
    }

    /**
     * If the initial membership differs from the configured one, notifies the runtime and updates the client address.
     * Called before the event loop and the log thread run.
     */
    void begin() {
        if (!current.isUnversioned() && !current.equals(settings.configured())) {
            List<String> differences = differencesFrom(current);
            if (!differences.isEmpty()) {
                LOG.warn(
                        "Using the stored membership (version {}), which is newer than the configured one: {}. Update the server.N entries from zkCli.sh config, or change the membership with zkTool.sh member",
                        Long.toHexString(current.version()),
                        String.join("; ", differences));
            }
            runtime.membershipStored(current);
            updateClientAddress(settings.configured(), current);
        }
    }

    /** Activates a new membership. */
    void change(Membership next) {
        LOG.info("Ensemble membership is {}, version {}", next.members().keySet(), Long.toHexString(next.version()));
        Membership before = current;
        current = next;
        runtime.membershipChanged(before, next);
        updateClientAddress(before, next);
        hasBeenMember |= isVersionedAndListsThisServer(next);
        // A server that has yet to be added keeps its configuration, because it cannot restart without its own line.
        if (settings.zab().reconfigEnabled() && hasBeenMember) {
            bridge.store(() -> {
                // An ignored edit stays in the configuration, so that a full restart applies it.
                if (stored.isCommitted(next) && !editIsUnapplied) {
                    runtime.membershipStored(next);
                }
            });
        }
    }

    /** Saves the memberships after all earlier storage operations. */
    void save(KnownMemberships memberships, Membership active) {
        bridge.store(() -> {
            stored.save(memberships, active);
            List<String> differences = stored.overridesEdit() ? differencesFrom(active) : List.of();
            if (!differences.isEmpty() && !editIsUnapplied) {
                LOG.warn(
                        "This server's configured membership does not apply, because other members use another membership: {}. {}",
                        String.join("; ", differences),
                        MembershipRules.EDIT_RULE);
            }
            editIsUnapplied = !differences.isEmpty();
        });
    }

    /** Returns whether this server runs with another membership than its edited lines. */
    boolean isEditUnapplied() {
        return editIsUnapplied;
    }

    private List<String> differencesFrom(Membership active) {
        return settings.zab().observerLimits().shadow()
                ? List.of()
                : MembershipDifferences.forServer(
                        settings.zab().serverId(), settings.configured().toText(), active.toText());
    }

    /**
     * Records in the storage that all membership changes up to the new snapshot's zxid are saved, so that the next
     * startup need not scan that part of the log.
     */
    void snapshotTaken() {
        if (settings.zab().reconfigEnabled()) {
            bridge.storeSnapshotZxid(ValueWriter.Value.SETTLED_MEMBERSHIP, stored::settle);
        }
    }

    private void updateClientAddress(Membership before, Membership next) {
        ServerLine oldLine = before.member(settings.zab().serverId());
        ServerLine newLine = next.member(settings.zab().serverId());
        if (newLine != null
                && !newLine.client().isEmpty()
                && (oldLine == null || !oldLine.client().equals(newLine.client()))) {
            replica.handle(new ReplicaEvent.ClientAddressChanged(newLine.client()));
        }
    }
}
