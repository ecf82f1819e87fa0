package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.SecurityKey;
import io.zookit.kernel.StartException;
import io.zookit.session.SessionPasswords;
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
 * restart, and a password cannot be computed from the session id. All members of an ensemble need the same secret, so
 * the operator supplies it in a file. Without that file they use ZooKeeper's publicly known derivation.
 */
final class SessionSecret {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSecret.class);

    private static final String NAME = StoredValue.SESSION_SECRET.key();
    private static final int BYTES = 32;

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
        Optional<SessionPasswords> configured = configured(config);
        if (configured.isPresent()) {
            return configured.get();
        }
        return config.mode() == Mode.QUORUM && !EnsembleKey.SHADOW_ENABLED.flag(config)
                ? compatible()
                : SessionPasswords.keyed(loadOrGenerate(values));
    }

    /**
     * Reads the secret file, if one is configured.
     *
     * @throws StartException if the file or {@code session.secretUse} is invalid
     */
    static Optional<SessionPasswords> configured(Config config) {
        String file = SecurityKey.SESSION_SECRET_FILE.text(config).orElse("");
        return file.isEmpty() ? Optional.empty() : Optional.of(fromFile(config, file));
    }

    private static SessionPasswords fromFile(Config config, String file) {
        SessionPasswords keyed = SessionPasswords.keyed(readSecretFile(Path.of(file)));
        String use = SecurityKey.SESSION_SECRET_USE.text(config).orElse("");
        return switch (use) {
            case "require" -> keyed;
            case "issue", "make" -> SessionPasswords.mixed(keyed, SessionPasswords.compatible());
            case "accept", "take" -> SessionPasswords.mixed(SessionPasswords.compatible(), keyed);
            default ->
                throw new StartException(List.of(SecurityKey.SESSION_SECRET_USE.key() + ": \"" + use
                        + "\" is not accept, issue or require; omit it for require"));
        };
    }

    private static SessionPasswords compatible() {
        LOG.warn(
                "Session passwords can be derived from session ids, for compatibility with Apache ZooKeeper"
                        + " servers in the ensemble. Once all members run Zookit and you need no rollback, set the same {} on every member",
                SecurityKey.SESSION_SECRET_FILE.key());
        return SessionPasswords.compatible();
    }

    /** Reads the stored secret, or generates one if there is none. */
    private byte[] loadOrGenerate(ValueStore values) {
        byte[] stored = values.get(NAME);
        if (stored != null) {
            return stored;
        }
        byte[] generated = new byte[BYTES];
        new SecureRandom().nextBytes(generated);
        unsaved = generated;
        return generated;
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
