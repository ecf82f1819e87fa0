package io.zookit.client.security;

import io.zookit.sasl.HostNames;
import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslFailure;
import io.zookit.sasl.SaslInitiator;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.net.InetAddress;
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

    private final SaslInitiator initiator;
    private final Map<String, String> properties;

    private SaslLogins(SaslInitiator initiator, Map<String, String> properties) {
        this.initiator = initiator;
        this.properties = properties;
    }

    /**
     * Reads the JAAS section, and logs in if it configures Kerberos.
     *
     * @param file the JAAS file
     * @return {@code Logins.NONE} if no section was named explicitly and the file lacks the default one
     * @throws IllegalArgumentException if the configuration is invalid or the login fails
     */
    static Logins open(String file, Map<String, String> properties) {
        String name = properties.get("zookeeper.sasl.clientconfig");
        try {
            Optional<LoginSection> section = LoginSection.read(name == null ? "Client" : name, file);
            if (section.isEmpty() && name != null) {
                throw new LoginException("there is no section " + name + " in " + file);
            }
            if (section.isEmpty()) {
                return Logins.NONE;
            }
            SaslInitiator initiator =
                    SaslInitiator.open(section.get(), PROTOCOL, SERVER_NAME, ServerClock.system(), LEAST_PAUSE_MILLIS);
            return new SaslLogins(initiator, properties);
        } catch (LoginException refused) {
            throw new IllegalArgumentException(refused.getMessage(), refused);
        }
    }

    @Override
    public Login login(InetAddress address, String host) throws IOException {
        try {
            return new Running(initiator.begin(principal(address, host), host));
        } catch (SaslException refused) {
            throw explained(refused);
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
    private record Running(SaslInitiator.Proof proof) implements Login {
        @Override
        public byte[] begin() throws IOException {
            byte[] first = proof.begins() ? step(new byte[0]) : null;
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
