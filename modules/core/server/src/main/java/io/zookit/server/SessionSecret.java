package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.SecurityKey;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.StartException;
import io.zookit.memberstatus.PasswordStatus;
import io.zookit.pipeline.member.secret.StoredSecret;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.EnsembleSecret;
import io.zookit.session.SecretCoordinator;
import io.zookit.session.SecretUse;
import io.zookit.session.SessionPasswords;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.StoredValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the secret from which session passwords are derived.
 *
 * <p>A standalone server generates a secret and stores it with its data. Clients can then resume their sessions after a
 * restart, and a password cannot be computed from the session id. The members of an ensemble agree on one through the
 * {@link SecretCoordinator}. A configured file takes precedence over both.
 */
final class SessionSecret {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSecret.class);

    private static final String NAME = StoredValue.SESSION_SECRET.key();

    /** The stable period of a migrated ensemble: ten minutes by default, and so twice the time that {@code takeover} allows for a step. */
    private static final long STABLE_TICKS = 300;

    private final SessionPasswords passwords;

    /** A secret that has been generated, and is not stored yet. */
    private byte @Nullable [] unsaved;

    /**
     * Reads or generates the secret, and writes nothing.
     *
     * @throws StartException if the secret file or {@code session.secretUse} is invalid
     */
    SessionSecret(Config config, ValueStore values) {
        passwords = select(config, values);
    }

    /** Returns the scheme by which this server creates and verifies session passwords. */
    SessionPasswords passwords() {
        return passwords;
    }

    /** Stores a generated secret. Call this before the first session is created. */
    void save(ValueStore values) {
        if (unsaved != null) {
            values.put(NAME, unsaved);
        }
    }

    private SessionPasswords select(Config config, ValueStore values) {
        SessionPasswords file = configured(config).orElse(null);
        SecretUse use = use(config);
        if (isMember(config)) {
            SecretCoordinator coordinator =
                    new SecretCoordinator(STABLE_TICKS * config.tickTimeMillis(), SessionSecret::generate);
            return new EnsemblePasswords(use, file, StoredSecret.read(values), coordinator);
        } else if (file != null && use == SecretUse.REQUIRE) {
            return file;
        }
        SessionPasswords own = SessionPasswords.keyed(loadOrGenerate(values));
        if (file == null) {
            return own;
        }
        SessionPasswords compatible = SessionPasswords.compatible();
        return use == SecretUse.ISSUE
                ? SessionPasswords.mixed(file, SessionPasswords.mixed(compatible, own))
                : SessionPasswords.mixed(compatible, SessionPasswords.mixed(file, own));
    }

    private static boolean isMember(Config config) {
        return config.mode() == Mode.QUORUM && !EnsembleKey.SHADOW_ENABLED.flag(config);
    }

    /** Throws a {@link StartException} if the secret file or {@code session.secretUse} is invalid. */
    static void check(Config config) {
        var unusedUse = use(config);
        var unusedFile = configured(config);
    }

    private static Optional<SessionPasswords> configured(Config config) {
        return file(config).map(file -> SessionPasswords.keyed(readSecretFile(Path.of(file))));
    }

    private static Optional<String> file(Config config) {
        return SecurityKey.SESSION_SECRET_FILE.text(config).filter(name -> !name.isEmpty());
    }

    private static SecretUse use(Config config) {
        boolean hasFile = file(config).isPresent();
        String use = SecurityKey.SESSION_SECRET_USE.text(config).orElse("");
        return switch (use) {
            case "require", "" -> hasFile ? SecretUse.REQUIRE : SecretUse.GENERATED;
            case "issue" -> hasFile ? SecretUse.ISSUE : SecretUse.GENERATED;
            case "accept" -> SecretUse.ACCEPT;
            default ->
                throw new StartException(List.of(SecurityKey.SESSION_SECRET_USE.key() + ": \"" + use
                        + "\" is not accept, issue or require; omit it for require"));
        };
    }

    /** Names the step before a rollback, if a member's sessions depend on the generated secret. */
    static Optional<String> rollbackNote(Config config, Storage unopened) {
        if (!isMember(config) || use(config) != SecretUse.GENERATED) {
            return Optional.empty();
        }
        return Optional.ofNullable(StoredSecret.read(StoredValues.withoutOpening(unopened)))
                .filter(secret -> secret.stage() != EnsembleSecret.Stage.RETIRED)
                .map(secret -> "the ensemble has generated a session secret. " + PasswordStatus.ROLLBACK_STEP);
    }

    /** Reads the stored secret, or generates one if there is none. */
    private byte[] loadOrGenerate(ValueStore values) {
        byte[] stored = values.get(NAME);
        if (stored != null) {
            return stored;
        }
        byte[] generated = generate();
        unsaved = generated;
        return generated;
    }

    private static byte[] generate() {
        byte[] key = new byte[EnsembleSecret.KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return key;
    }

    /** Reads a secret file, ignoring trailing line breaks, which editors often add. */
    private static byte[] readSecretFile(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
            warnWhenOthersMayRead(file);
        } catch (IOException unreadable) {
            throw invalid(file, "cannot be read: " + unreadable);
        }
        int length = bytes.length;
        while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
            length--;
        }
        if (length < SessionPasswords.LENGTH) {
            throw invalid(file, "holds " + length + " bytes, and a secret needs at least " + SessionPasswords.LENGTH);
        }
        return Arrays.copyOf(bytes, length);
    }

    private static StartException invalid(Path file, String problem) {
        return new StartException(List.of(SecurityKey.SESSION_SECRET_FILE.key() + ": " + file.toAbsolutePath() + " "
                + problem + ". Generate a secret (head -c 32 /dev/urandom > FILE) and copy the file to every member."));
    }

    private static void warnWhenOthersMayRead(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        if (view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)) {
            LOG.warn(
                    "File {} is readable by every user of this machine; remove the permission with chmod o-r",
                    file.toAbsolutePath());
        }
    }
}
