package io.zookit.sasl;

import io.zookit.spi.ServerClock;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of SASL. Authenticates peers with DIGEST-MD5 against the users of a JAAS section, and with GSSAPI if
 * the section has a Kerberos login. Thread-safe.
 */
public final class SaslAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(SaslAcceptor.class);
    private static final String DIGEST = "DIGEST-MD5";
    private static final String KERBEROS = "GSSAPI";

    private final Map<String, String> users;
    private final String protocol;
    private final String serverName;
    private final @Nullable KerberosLogin login;
    private final boolean fipsMode;

    private SaslAcceptor(
            Map<String, String> users,
            String protocol,
            String serverName,
            @Nullable KerberosLogin login,
            boolean fipsMode) {
        this.users = users;
        this.protocol = protocol;
        this.serverName = serverName;
        this.login = login;
        this.fipsMode = fipsMode;
    }

    /**
     * Creates an acceptor, logging in to Kerberos if the section requires it.
     *
     * @param more additional users and passwords, which take precedence over those of the section
     * @param protocol the DIGEST-MD5 protocol name, which must be the same on both sides
     * @param serverName the DIGEST-MD5 server name, which must be the same on both sides
     * @throws LoginException if the Kerberos login fails or its principal is not a service principal
     */
    public static SaslAcceptor open(
            LoginSection section, Map<String, String> more, String protocol, String serverName, ServerClock clock)
            throws LoginException {
        return open(section, more, protocol, serverName, clock, false);
    }

    /**
     * Like {@link #open}, but the section may have {@code principal="*"}. The acceptor then accepts a ticket for any
     * principal of the keytab that has its service name, so that several servers can share a principal besides their
     * own. The service name is {@code protocol}, unless another login module of the section names a principal.
     */
    public static SaslAcceptor openAllowingWildcard(
            LoginSection section, Map<String, String> more, String protocol, String serverName, ServerClock clock)
            throws LoginException {
        return open(section, more, protocol, serverName, clock, true);
    }

    private static SaslAcceptor open(
            LoginSection section,
            Map<String, String> more,
            String protocol,
            String serverName,
            ServerClock clock,
            boolean wildcardAllowed)
            throws LoginException {
        Map<String, String> users = new TreeMap<>(section.users());
        users.putAll(more);
        KerberosLogin login = section.isKerberos() ? KerberosLogin.openForAccepting(section, clock) : null;
        if (login != null && login.hasWildcard() && !wildcardAllowed) {
            throw new LoginException(section + " must name the server's own principal instead of *");
        }
        if (login != null && !login.principal().matches("\\*|[^/@]+/[^/@]+@.+")) {
            throw new LoginException("the principal of " + section + " is " + login.principal()
                    + ", and a server needs one such as zookeeper/zk1.example.org@EXAMPLE.ORG");
        }
        if (login == null && users.isEmpty()) {
            LOG.warn(
                    "{} has no Kerberos login and no users, so every SASL login that it handles fails. Add users as"
                            + " user_<name>=\"<password>\"",
                    section);
        }
        return new SaslAcceptor(users, protocol, serverName, login, false);
    }

    /** Returns an acceptor with the same Kerberos login that refuses DIGEST-MD5, which FIPS 140 does not approve. */
    public SaslAcceptor inFipsMode() {
        return new SaslAcceptor(Map.of(), protocol, serverName, login, true);
    }

    /** Returns a description of the accepted clients for log messages. */
    public String text() {
        if (fipsMode && login == null) {
            return "no clients, because fips-mode=true disables DIGEST-MD5 and there is no Kerberos login";
        }
        String byName = users.isEmpty() && login != null ? "" : users.size() + " users by DIGEST-MD5";
        String byTicket = login == null
                ? ""
                : "Kerberos clients of " + (login.hasWildcard() ? service(login) + "/*" : login.principal());
        return byName + (byName.isEmpty() || byTicket.isEmpty() ? "" : ", ") + byTicket;
    }

    /**
     * Starts authenticating a peer.
     *
     * @param first the peer's first token, which selects the mechanism: empty for DIGEST-MD5, a ticket for GSSAPI
     */
    public SaslExchange begin(byte[] first) throws SaslException {
        KerberosLogin kerberos = login;
        if (fipsMode && (kerberos == null || first.length == 0)) {
            throw new SaslException("fips-mode=true disables DIGEST-MD5; only Kerberos logins are accepted");
        }
        ServerCallbackHandler answers = new ServerCallbackHandler(users);
        if (kerberos == null && first.length > 0) {
            throw new SaslException("the peer started a Kerberos login, but this server accepts only DIGEST-MD5");
        }
        if (kerberos == null || (first.length == 0 && !users.isEmpty())) {
            return new SaslExchange(server(DIGEST, protocol, serverName, answers), answers, null);
        }
        // Without a host, the JDK accepts any principal for which it has a key, and then checks the service name.
        String host = kerberos.hasWildcard() ? null : kerberos.principal().split("[/@]", -1)[1];
        Subject subject = kerberos.subject();
        try {
            Callable<SaslServer> make = () -> server(KERBEROS, service(kerberos), host, answers);
            return new SaslExchange(Subject.callAs(subject, make), answers, subject);
        } catch (CompletionException failure) {
            throw new SaslException("cannot initialize GSSAPI", failure.getCause());
        }
    }

    private String service(KerberosLogin kerberos) {
        String principal = kerberos.principal();
        return principal.equals(KerberosLogin.WILDCARD) ? protocol : principal.substring(0, principal.indexOf('/'));
    }

    private static SaslServer server(
            String mechanism, String protocol, @Nullable String name, ServerCallbackHandler answers)
            throws SaslException {
        SaslServer server = Sasl.createSaslServer(mechanism, protocol, name, null, answers);
        if (server == null) {
            throw new SaslException("this Java runtime has no " + mechanism);
        }
        return server;
    }
}
