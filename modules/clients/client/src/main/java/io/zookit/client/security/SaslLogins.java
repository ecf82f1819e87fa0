package io.zookit.client.security;

import io.zookit.sasl.HostNames;
import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslFailure;
import io.zookit.sasl.SaslInitiator;
import io.zookit.spi.ServerClock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** SASL authentication configured by a section of a JAAS file: a user name and password, or Kerberos. */
final class SaslLogins implements Logins {
    /** The protocol and server names that ZooKeeper uses for DIGEST-MD5. */
    private static final String PROTOCOL = "zookeeper";

    private static final String SERVER_NAME = "zk-sasl-md5";
    private static final long LEAST_PAUSE_MILLIS = 60_000;

    /** The pause between attempts at a first login that has failed. */
    private static final long FIRST_LOGIN_PAUSE_MILLIS = 5_000;

    private final LoginSection section;
    private final Map<String, String> properties;
    private final boolean isLongLived;
    private final ServerClock clock;
    /** Null until the first login has succeeded. */
    private @Nullable SaslInitiator initiator;

    private String loginFailure = "";
    private long nextLoginMillis = Long.MIN_VALUE;

    /** @throws LoginException if the login fails, except that a long-lived client waits for an unreachable KDC */
    SaslLogins(LoginSection section, Map<String, String> properties, boolean isLongLived, ServerClock clock)
            throws LoginException {
        this.section = section;
        this.properties = properties;
        this.isLongLived = isLongLived;
        this.clock = clock;
        try {
            initiator();
        } catch (LoginException failure) {
            if (!isLongLived || !isKdcUnreachable(failure)) {
                throw failure;
            }
        }
    }

    /**
     * Reads the JAAS section, and logs in if it configures Kerberos.
     *
     * @param file the JAAS file
     * @return {@code Logins.NONE} if no section was named explicitly and the file lacks the default one
     * @throws IllegalArgumentException if the configuration is invalid or the login fails
     */
    static Logins open(String file, Map<String, String> properties, boolean isLongLived) {
        String name = properties.get("zookeeper.sasl.clientconfig");
        try {
            Optional<LoginSection> section = LoginSection.read(name == null ? "Client" : name, file);
            if (section.isEmpty() && name != null) {
                throw new LoginException("there is no section " + name + " in " + file);
            }
            if (section.isEmpty()) {
                return Logins.NONE;
            }
            return new SaslLogins(section.get(), properties, isLongLived, ServerClock.system());
        } catch (LoginException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        }
    }

    /** A file that cannot be read is a mistake in the configuration. */
    private static boolean isKdcUnreachable(@Nullable Throwable failure) {
        return switch (failure) {
            case null -> false;
            case FileNotFoundException _, FileSystemException _ -> false;
            case IOException _ -> true;
            default -> isKdcUnreachable(failure.getCause());
        };
    }

    private SaslInitiator initiator() throws LoginException {
        if (initiator != null) {
            return initiator;
        }
        if (clock.monotonicMillis() < nextLoginMillis) {
            throw new LoginException(loginFailure);
        }
        try {
            initiator = SaslInitiator.open(section, PROTOCOL, SERVER_NAME, clock, LEAST_PAUSE_MILLIS);
            return initiator;
        } catch (LoginException failure) {
            loginFailure = String.valueOf(failure.getMessage());
            nextLoginMillis = clock.monotonicMillis() + FIRST_LOGIN_PAUSE_MILLIS;
            throw failure;
        }
    }

    @Override
    public Login login(InetAddress address, String host) throws IOException {
        try {
            Running login = new Running(initiator().begin(principal(address, host), host));
            if (isLongLived) {
                // Needs the KDC. A failure after the connect request would renew the session at each retry, and so keep
                // its locks from clients that can work.
                login.begin();
            }
            return login;
        } catch (SaslException refused) {
            throw explained(refused);
        } catch (LoginException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private String principal(InetAddress address, String host) {
        String given = properties.get("zookeeper.server.principal");
        if (given != null) {
            return given;
        }
        String name = host;
        if (properties
                .getOrDefault("zookeeper.sasl.client.canonicalize.hostname", "true")
                .equals("true")) {
            name = HostNames.canonical(address, host);
        }
        return properties.getOrDefault("zookeeper.sasl.client.username", "zookeeper") + "/" + name;
    }

    private static IOException explained(SaslException refused) {
        return new IOException(SaslFailure.reason(refused), refused);
    }

    /** A SASL exchange in progress with one server. */
    private static final class Running implements Login {
        private final SaslInitiator.Proof proof;
        private byte @Nullable [] first;

        Running(SaslInitiator.Proof proof) {
            this.proof = proof;
        }

        @Override
        public byte[] begin() throws IOException {
            if (first == null && proof.begins()) {
                first = step(new byte[0]);
            }
            return first == null ? new byte[0] : first;
        }

        @Override
        public byte @Nullable [] next(byte @Nullable [] token) throws IOException {
            return token == null || proof.isComplete() ? null : step(token);
        }

        private byte @Nullable [] step(byte[] token) throws IOException {
            try {
                return proof.step(token);
            } catch (SaslException refused) {
                throw explained(refused);
            }
        }
    }
}
