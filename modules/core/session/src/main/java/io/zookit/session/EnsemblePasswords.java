package io.zookit.session;

import io.zookit.model.Check;
import io.zookit.session.EnsembleSecret.Stage;
import io.zookit.session.SecretCoordinator.Decision;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The session passwords of an ensemble member, which follow the decisions of the {@link SecretCoordinator}.
 *
 * <p>The server cannot replace the password of a connected client, and stores nothing about a session's password. The {@linkplain SessionIds#tagOf
 * tag} in its id therefore shows whether the {@link EnsembleSecret} protects a session. An older session keeps its public password until it ends.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class EnsemblePasswords implements SessionPasswords {
    private final SessionPasswords compatible = SessionPasswords.compatible();
    private final SecretUse use;
    private final @Nullable SessionPasswords file;
    private final SecretCoordinator coordinator;
    private @Nullable EnsembleSecret secret;
    private @Nullable SessionPasswords generated;
    private boolean fileRequired;
    private boolean informed;

    /** Whether the current leader has completed its decision. A new ensemble may have chosen its key without this member since an earlier one. */
    private boolean informedByLeader;

    /**
     * Creates the passwords of a member that has not joined a leader yet.
     *
     * @param file the passwords of the configured secret file, if any
     * @param stored this member's copy of the secret, if any
     * @param coordinator decides while this member leads
     */
    public EnsemblePasswords(
            SecretUse use,
            @Nullable SessionPasswords file,
            @Nullable EnsembleSecret stored,
            SecretCoordinator coordinator) {
        Check.state(use == SecretUse.ACCEPT || (use == SecretUse.GENERATED) == (file == null), "the use fits the file");
        this.use = use;
        this.file = file;
        this.coordinator = coordinator;
        replace(stored);
    }

    private void replace(@Nullable EnsembleSecret next) {
        secret = next;
        generated = next == null ? null : next.passwords();
    }

    /** Call when this member has joined a leader, or has become one. */
    public void roleStarted() {
        informedByLeader = false;
    }

    /** Adopts a decision of the leader. */
    public void decided(Decision decision) {
        replace(EnsembleSecret.merge(decision.secret(), secret));
        fileRequired = decision.fileRequired();
        informedByLeader |= !decision.pending();
        informed |= informedByLeader || hasChosenKey();
    }

    private boolean hasChosenKey() {
        return secret != null && secret.isChosen();
    }

    /** Stops tagging new sessions, because the leader or the observer master is a legacy member, which makes no decisions. */
    public void followsLegacyMember() {
        if (secret != null && secret.stage() == Stage.ACTIVE) {
            replace(secret.next(Stage.STANDBY));
        }
        informed = true;
        informedByLeader = true;
    }

    @Override
    public int newTag() {
        return secret != null && secret.stage() == Stage.ACTIVE && !issuesFromFile() ? secret.tag() : SessionIds.NO_TAG;
    }

    @Override
    public byte[] password(long sessionId) {
        if (file != null && issuesFromFile()) {
            return file.password(sessionId);
        }
        return (generated != null && protects(sessionId) ? generated : compatible).password(sessionId);
    }

    @Override
    public boolean matches(long sessionId, byte[] password) {
        boolean acceptsPublic = use == SecretUse.ACCEPT || (use != SecretUse.REQUIRE && !protects(sessionId));
        return (file != null && file.matches(sessionId, password))
                || (generated != null && isTagged(sessionId) && generated.matches(sessionId, password))
                || (acceptsPublic && compatible.matches(sessionId, password));
    }

    @Override
    public boolean canDecide(long sessionId, boolean matches, boolean exists) {
        if (!isTagged(sessionId) || (informed && hasChosenKey())) {
            return true;
        } else if (!informedByLeader) {
            // The stored copy may be missing, outdated or that of another ensemble.
            return matches && protects(sessionId);
        }
        return matches || !exists;
    }

    @Override
    public Optional<byte[]> sign(byte[] message) {
        return Optional.ofNullable(file == null ? generated : file).flatMap(signer -> signer.sign(message));
    }

    /**
     * Omits the generated secret, on which the members agree by themselves. {@link SecretUse#REQUIRE} also lists the public passwords, because it
     * agrees with {@link SecretUse#ACCEPT}: such a member then issues those of the file.
     */
    @Override
    public List<String> fingerprints() {
        if (file == null) {
            return compatible.fingerprints();
        }
        return (use == SecretUse.ACCEPT
                        ? SessionPasswords.mixed(compatible, file)
                        : SessionPasswords.mixed(file, compatible))
                .fingerprints();
    }

    /** Returns the HMACs with which members prove their membership. The generated secret proves nothing once the file has replaced it. */
    public List<UnaryOperator<byte[]>> signers() {
        return Stream.of(file, use == SecretUse.REQUIRE ? null : generated)
                .filter(Objects::nonNull)
                .<UnaryOperator<byte[]>>map(
                        keyed -> message -> keyed.sign(message).orElseThrow())
                .toList();
    }

    private static boolean isTagged(long sessionId) {
        return SessionIds.tagOf(sessionId) != SessionIds.NO_TAG;
    }

    /** Returns whether a session gets its password from the generated secret, unless the file takes precedence. */
    public boolean protects(long sessionId) {
        return secret != null && secret.stage() != Stage.RETIRED && SessionIds.tagOf(sessionId) == secret.tag();
    }

    /** Returns whether all sessions get their passwords from the secret file. */
    public boolean issuesFromFile() {
        return file != null && (use != SecretUse.ACCEPT || fileRequired);
    }

    /** Returns whether all sessions get public passwords. */
    public boolean issuesOnlyPublic() {
        return !issuesFromFile() && (secret == null || secret.stage() == Stage.RETIRED);
    }

    /** Returns whether the client of a session may have received a password that is not public. */
    public boolean mayHaveSecretPassword(long sessionId) {
        return file != null || isTagged(sessionId);
    }

    /** Returns whether this member has learned the state of the ensemble since its startup. */
    public boolean isInformed() {
        return informed;
    }

    /** Returns whether this member has learned the state of the ensemble from its current leader. */
    public boolean isInformedByLeader() {
        return informedByLeader;
    }

    public SecretUse use() {
        return use;
    }

    /** Returns this member's copy, which the caller must store. */
    public @Nullable EnsembleSecret secret() {
        return secret;
    }

    public SecretCoordinator coordinator() {
        return coordinator;
    }
}
