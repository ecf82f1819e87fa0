package io.zookit.pipeline.member.secret;

import io.zookit.model.Acl;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.operation.AccessControl;
import io.zookit.operation.SnapshotPermissions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.session.EnsemblePasswords;
import io.zookit.spi.consensus.ConsensusEvent.AdmissionPolicy;
import io.zookit.tree.DataTree;
import java.util.List;
import java.util.Objects;

/**
 * Tells the consensus whether servers must prove their membership, and with which secrets. An ensemble <em>protects data</em> if an anonymous client
 * could not download a snapshot. The consensus remembers that.
 *
 * <p>Not thread-safe; used while the pipeline is built, and then only by the state thread.
 */
public final class MemberVerification {
    private final MemberContext server;
    private final EnsemblePasswords passwords;
    private final SnapshotPermissions anonymous;
    private boolean enabled;
    private boolean started;
    private boolean protectsData;

    /** Creates the policy of the recovered state. */
    public MemberVerification(
            MemberContext server,
            EnsemblePasswords passwords,
            AccessControl access,
            boolean requiresCredentials,
            boolean enabled) {
        this.server = server;
        this.passwords = passwords;
        this.enabled = enabled;
        anonymous = new SnapshotPermissions(access, List.of());
        protectsData = requiresCredentials || access.hasAuthorizers() || hasProtectedZnode();
    }

    public AdmissionPolicy policy() {
        return new AdmissionPolicy(enabled, started, protectsData, passwords.signers());
    }

    /** Checks a transaction before the consensus receives it. */
    public void proposes(Txn txn) {
        if (!protectsData && protects(txn)) {
            protectsData = true;
            publish();
        }
    }

    /** Checks the data of the earlier leaders, which may have run ZooKeeper or an earlier release. */
    void roleStarted() {
        // The consensus remembers the start, and may end it under another leader.
        started &= server.role().leads();
        if (!protectsData && hasProtectedZnode()) {
            protectsData = true;
            publish();
        }
    }

    private boolean hasProtectedZnode() {
        DataTree tree = server.state().tree();
        return protects(
                        ZnodePath.ROOT,
                        Objects.requireNonNull(tree.find(ZnodePath.ROOT)).acl())
                || !tree.acls().stream().allMatch(anonymous::mayDownload);
    }

    private boolean protects(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> protects(create.path(), create.acl());
            case Txn.SetAcl set -> protects(set.path(), set.acl());
            case Txn.Multi multi -> multi.parts().stream().anyMatch(this::protects);
            case Txn.Delete _, Txn.SetData _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ ->
                false;
        };
    }

    private boolean protects(String path, List<Acl> acl) {
        return !(path.equals(ZnodePath.ROOT) ? anonymous.mayReplace(acl) : anonymous.mayDownload(acl));
    }

    /** Starts the rule, on the leader. */
    void start() {
        if (enabled && !started) {
            started = true;
            publish();
        }
    }

    boolean isEnabled() {
        return enabled;
    }

    void enable(boolean verifies) {
        enabled = verifies;
        started &= verifies;
        publish();
    }

    void publish() {
        server.ensemble().handle(policy());
    }
}
