package io.zookit.auth.sasl;

import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslAcceptor;
import io.zookit.sasl.SaslExchange;
import io.zookit.sasl.SaslFailure;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper's {@code sasl} scheme. Clients authenticate with GSSAPI or DIGEST-MD5 through SASL requests. An ACL entry
 * contains a Kerberos principal or a user name.
 */
final class SaslScheme implements AuthScheme, Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(SaslScheme.class);

    /** The DIGEST-MD5 protocol and server name that ZooKeeper clients expect. */
    private static final String PROTOCOL = "zookeeper";

    private static final String SERVER_NAME = "zk-sasl-md5";

    private final SaslSettings settings;
    private final Settings config;
    private final ServerClock clock;
    private volatile @Nullable SaslAcceptor acceptor;

    /**
     * Creates the scheme.
     *
     * @param config the raw settings, used to report configuration errors
     */
    SaslScheme(SaslSettings settings, Settings config, ServerClock clock) {
        this.settings = settings;
        this.config = config;
        this.clock = clock;
    }

    /**
     * Reads the JAAS section and logs in to Kerberos if the section requires it. If the section is missing, SASL
     * authentication is unavailable, but the server still serves other clients.
     */
    @Override
    public void start() {
        try {
            Optional<LoginSection> section = LoginSection.read(settings.section(), settings.file());
            if (section.isEmpty()) {
                LOG.info(
                        "SASL client authentication is disabled: JAAS section {} was not found ({})",
                        settings.section(),
                        settings.file().isEmpty()
                                ? "no JAAS file is configured; to enable SASL, set java.security.auth.login.config"
                                : settings.file());
                return;
            }
            Map<String, String> users = settings.superPassword().isEmpty()
                    ? Map.of()
                    : Map.of(Identities.SUPERUSER, settings.superPassword());
            SaslAcceptor opened = SaslAcceptor.openAllowingWildcard(section.get(), users, PROTOCOL, SERVER_NAME, clock);
            if (settings.fipsMode()) {
                opened = opened.inFipsMode();
            }
            acceptor = opened;
            LOG.info("SASL client authentication is enabled: {}", opened.text());
        } catch (LoginException refused) {
            SettingException failure = config.invalid(SaslSettings.FILE.name(), String.valueOf(refused.getMessage()));
            failure.initCause(refused);
            throw failure;
        }
    }

    @Override
    public void close() {
        acceptor = null;
    }

    @Override
    public String scheme() {
        return "sasl";
    }

    @Override
    public AuthExchange begin(PeerFacts peer) {
        SaslAcceptor current = acceptor;
        // A ZooKeeper client that receives no token continues without SASL.
        return current == null ? token -> new AuthStep.Identities(List.of()) : new Login(current);
    }

    @Override
    public boolean valid(String id) {
        return !id.isEmpty() && PrincipalName.of(id).isPresent();
    }

    @Override
    public boolean matches(String identity, String expression) {
        boolean applies = identity.equals(expression)
                || identity.equals(Identities.SUPERUSER)
                || expression.equals(settings.anyUser());
        return applies && valid(expression);
    }

    @Override
    public boolean expandsAuth() {
        return true;
    }

    /** The SASL exchange of one client. */
    private final class Login implements AuthExchange {
        private final SaslAcceptor loginAcceptor;
        private @Nullable SaslExchange exchange;
        private byte @Nullable [] finalToken;

        Login(SaslAcceptor loginAcceptor) {
            this.loginAcceptor = loginAcceptor;
        }

        @Override
        public AuthStep step(byte[] token) {
            try {
                SaslExchange running = exchange == null ? loginAcceptor.begin(token) : exchange;
                exchange = running;
                byte[] response = running.step(token);
                if (!running.isComplete()) {
                    return new AuthStep.Continue(response == null ? new byte[0] : response);
                }
                finalToken = response;
                String name = running.name();
                return new AuthStep.Identities(
                        running.isKerberos() ? settings.identities().ofPrincipal(name) : name);
            } catch (SaslException refused) {
                return failed(SaslFailure.reason(refused));
            }
        }

        private AuthStep failed(String reason) {
            if (settings.keepsFailed()) {
                LOG.warn(
                        "SASL authentication failed; keeping the connection open (allowSaslFailedClients): {}", reason);
                return new AuthStep.Identities(List.of());
            }
            return new AuthStep.Denied(reason);
        }

        @Override
        public byte @Nullable [] finalToken() {
            return finalToken;
        }
    }
}
