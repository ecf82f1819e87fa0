package io.zookit.consensus.zab;

import io.zookit.sasl.HostNames;
import io.zookit.sasl.LoginSection;
import io.zookit.sasl.SaslAcceptor;
import io.zookit.sasl.SaslExchange;
import io.zookit.sasl.SaslInitiator;
import io.zookit.spi.PluginContext;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.QuorumAuthPacket;
import io.zookit.wire.WireFormatException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * SASL authentication between servers. The server that opened a connection authenticates itself. On the quorum port,
 * authentication precedes all other messages. On the election port, it follows the initial message that identifies the
 * server. Thread-safe.
 */
final class PeerSasl {
    /** The DIGEST-MD5 protocol and server names that the quorum protocol prescribes. */
    private static final String PROTOCOL = "zookeeper-quorum";

    private static final String SERVER_NAME = "zk-quorum-sasl-md5";

    private static final int IN_PROGRESS = 0;
    private static final int SUCCESS = 1;
    private static final int FAILURE = -1;

    private static final int ROUNDS_MAX = 5;
    /** The size of the magic number, the status and the token length. */
    private static final int HEADER_BYTES = 16;
    /** The maximum token size. A Kerberos ticket of a user with many groups can have tens of kilobytes. */
    private static final int TOKEN_BYTES_MAX = 1 << 18;

    private static final byte[] EMPTY_TOKEN = {};

    private final SaslSettings settings;
    private final SaslInitiator initiator;
    private final SaslAcceptor acceptor;

    private PeerSasl(SaslSettings settings, SaslInitiator initiator, SaslAcceptor acceptor) {
        this.settings = settings;
        this.initiator = initiator;
        this.acceptor = acceptor;
    }

    /**
     * Reads the JAAS sections and performs the logins that they configure.
     *
     * @throws io.zookit.spi.SettingException if that fails
     */
    static PeerSasl open(SaslSettings settings, PluginContext context) {
        try {
            SaslInitiator initiator = SaslInitiator.open(
                    section(settings.learnerSection(), settings, context.settings()),
                    PROTOCOL,
                    SERVER_NAME,
                    context.clock(),
                    settings.leastPauseMillis());
            SaslAcceptor acceptor = SaslAcceptor.open(
                    section(settings.serverSection(), settings, context.settings()),
                    Map.of(),
                    PROTOCOL,
                    SERVER_NAME,
                    context.clock());
            return new PeerSasl(settings, initiator, settings.fipsMode() ? acceptor.inFipsMode() : acceptor);
        } catch (LoginException refused) {
            SettingException failure =
                    context.settings().invalid(SaslSettings.FILE.name(), String.valueOf(refused.getMessage()));
            failure.initCause(refused);
            throw failure;
        }
    }

    private static LoginSection section(String name, SaslSettings settings, Settings config) throws LoginException {
        LoginSection section = LoginSection.read(name, settings.file())
                .orElseThrow(() -> config.invalid(
                        SaslSettings.FILE.name(),
                        "there is no section " + name
                                + ", which quorum.auth.enableSasl=true needs. Add it to the JAAS file"));
        if (settings.fipsMode() && !section.isKerberos()) {
            throw config.invalid(
                    SaslSettings.FIPS_MODE.name(),
                    "disables DIGEST-MD5, but the JAAS section " + name
                            + " has no Kerberos login. Configure Kerberos, or remove this line");
        }
        return section;
    }

    /** Returns whether every incoming connection must authenticate. */
    boolean demands() {
        return settings.demands();
    }

    /**
     * Authenticates this server on an outgoing connection.
     *
     * @param host the peer's host
     * @throws SaslException if the peer rejects this server or is not the expected server
     */
    void authenticateSelf(PeerStream stream, String host) throws IOException {
        if (!settings.proves()) {
            return;
        }
        SaslInitiator.Proof initiation = initiator.begin(settings.principal(), principalHost(host));
        send(stream, IN_PROGRESS, initiation.begins() ? initiation.step(EMPTY_TOKEN) : EMPTY_TOKEN);
        for (int round = 0; round <= ROUNDS_MAX; round++) {
            QuorumAuthPacket response = receive(stream);
            if (response.status() != SUCCESS && response.status() != IN_PROGRESS) {
                throw new SaslException("the peer rejected this server's login; see the peer's log for the cause");
            }
            byte[] next = initiation.isComplete() ? null : initiation.step(tokenOf(response));
            if (response.status() == SUCCESS && initiation.isComplete()) {
                return;
            }
            send(stream, IN_PROGRESS, next);
        }
        throw new SaslException("authentication did not complete after " + ROUNDS_MAX + " rounds");
    }

    /**
     * Authenticates the peer of an incoming connection.
     *
     * @param hosts the members' hosts; a Kerberos principal must belong to one of them
     * @throws IOException if the connection fails, or if authentication is required and fails
     */
    void authenticatePeer(PeerStream stream, Collection<String> hosts) throws IOException {
        try {
            if (!peerStartsSasl(stream)) {
                if (settings.demands()) {
                    throw new SaslException(
                            "the peer does not authenticate; set quorum.auth.learnerRequireSasl=true on the peer");
                }
                return;
            }
            runAcceptor(stream, hosts);
        } catch (SaslException refused) {
            send(stream, FAILURE, EMPTY_TOKEN);
            if (settings.demands()) {
                throw refused;
            }
        }
    }

    private static boolean peerStartsSasl(PeerStream stream) throws IOException {
        try {
            ByteBuffer bytes = stream.intake().need(Long.BYTES);
            return bytes.getLong(bytes.position()) == QuorumAuthPacket.MAGIC;
        } catch (EOFException greetedOnly) {
            // A server with a lower id may send only the initial message of the election connection and then
            // disconnect.
            return false;
        }
    }

    private void runAcceptor(PeerStream stream, Collection<String> hosts) throws IOException {
        byte[] token = tokenOf(receive(stream));
        SaslExchange exchange = acceptor.begin(token);
        for (int round = 0; round <= ROUNDS_MAX; round++) {
            byte[] response = exchange.step(token);
            if (exchange.isComplete()) {
                if (exchange.isKerberos() && !isMember(exchange.name(), hosts)) {
                    throw new SaslException(exchange.name() + " matches none of the hosts in the server.N entries: "
                            + String.join(", ", hosts));
                }
                send(stream, SUCCESS, response);
                return;
            }
            send(stream, IN_PROGRESS, response);
            token = tokenOf(receive(stream));
        }
        throw new SaslException("authentication did not complete after " + ROUNDS_MAX + " rounds");
    }

    /**
     * Returns whether the host component of a Kerberos principal belongs to an ensemble member. Returns false for a
     * principal without a host, which cannot be a server.
     */
    private boolean isMember(String principal, Collection<String> hosts) {
        String[] parts = principal.split("[/@]", -1);
        return parts.length == 3
                && hosts.stream().anyMatch(host -> principalHost(host).equalsIgnoreCase(parts[1]));
    }

    /** Returns the name under which the host of a server line appears in a Kerberos principal. */
    private String principalHost(String host) {
        return settings.canonicalHosts() ? HostNames.canonical(host) : host;
    }

    private static byte[] tokenOf(QuorumAuthPacket packet) {
        byte[] token = packet.token();
        return token == null ? EMPTY_TOKEN : token;
    }

    private static void send(PeerStream stream, int status, byte @Nullable [] token) throws IOException {
        JuteWriter writer = new JuteWriter(512);
        new QuorumAuthPacket(status, token).write(writer);
        stream.output().write(writer.toByteArray());
    }

    private static QuorumAuthPacket receive(PeerStream stream) throws IOException {
        PeerInputBuffer input = stream.intake();
        ByteBuffer header = input.need(HEADER_BYTES);
        int length = Math.max(0, header.getInt(header.position() + HEADER_BYTES - Integer.BYTES));
        if (length > TOKEN_BYTES_MAX) {
            throw new SaslException("a SASL token of " + length + " bytes exceeds the limit");
        }
        ByteBuffer bytes = input.need(HEADER_BYTES + length);
        try {
            QuorumAuthPacket packet =
                    QuorumAuthPacket.read(new JuteReader(bytes.slice(bytes.position(), HEADER_BYTES + length)));
            bytes.position(bytes.position() + HEADER_BYTES + length);
            return packet;
        } catch (WireFormatException malformed) {
            throw new SaslException(String.valueOf(malformed.getMessage()), malformed);
        }
    }
}
