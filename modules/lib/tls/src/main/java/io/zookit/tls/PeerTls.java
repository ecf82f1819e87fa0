package io.zookit.tls;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import io.zookit.tls.SelfCheck.Fault;
import io.zookit.tls.SelfCheck.NameCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides TLS for the connections between the servers of an ensemble (quorum TLS). Each connection is verified separately: the peer's certificate
 * must come from a trusted CA and, by default, match a configured host. Thread-safe.
 */
public final class PeerTls {
    /** The prefix of the ZooKeeper settings for quorum TLS. */
    public static final String PREFIX = "ssl.quorum.";

    private static final Logger LOG = LoggerFactory.getLogger(PeerTls.class);

    private static final String REVERSE_DNS = ServerTls.REVERSE_DNS;

    private static final Pattern WILDCARD_ADDRESS = Pattern.compile("\\[?[0.:]+\\]?");

    private final PortCertificates certificates;
    private final TlsRules rules;
    private final boolean checksServers;
    private final boolean checksClients;
    private final boolean useReverseDns;
    private final Function<InetAddress, String> dns;

    /** The faults that a peer has disproved by accepting this server. Its trust store or its server lines may differ from the local ones. */
    private final Set<Fault> disproved = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final Set<Fault> presentSinceStartup = EnumSet.allOf(Fault.class);
    private Optional<List<String>> checkedHosts = Optional.empty();

    private PeerTls(PortCertificates certificates, Settings settings, Function<InetAddress, String> dns) {
        this.certificates = certificates;
        this.rules = certificates.rules().withoutNames();
        this.checksServers = settings.flag(TlsRules.NAMES);
        this.checksClients = checksServers && settings.flag(TlsRules.CLIENT_NAMES);
        this.useReverseDns = settings.flag(REVERSE_DNS);
        this.dns = dns;
    }

    /** Returns the settings that a plugin declares for quorum TLS. Their names start with {@code ssl.}. */
    public static List<Setting> settings() {
        return Stream.concat(ServerTls.settings(PREFIX).stream(), Direction.OUTGOING.declared(PREFIX).stream())
                .distinct()
                .toList();
    }

    /**
     * Reads the settings and loads the files.
     *
     * @throws io.zookit.spi.SettingException if a setting or file is unusable; the message names it and the problem
     */
    public static PeerTls open(Settings settings, ServerClock clock) {
        return open(settings, clock, InetAddress::getCanonicalHostName);
    }

    /**
     * Reads the settings and loads the files, with a custom resolver.
     *
     * @param dns performs the reverse lookup of an address
     */
    static PeerTls open(Settings settings, ServerClock clock, Function<InetAddress, String> dns) {
        boolean separate = Stream.of(Direction.values()).anyMatch(side -> side.hasOwnStore(settings, PREFIX));
        List<Direction> directions = separate ? List.of(Direction.values()) : List.of(Direction.INCOMING);
        return new PeerTls(PortCertificates.open(settings, clock, PREFIX, directions, true), settings, dns);
    }

    /** Returns the expiry dates and problems. */
    public CertificateHealth health() {
        return certificates.health();
    }

    /** Returns which certificates are revoked; empty if a supplier class provides the context. */
    public Optional<RevocationSummary> revocations() {
        return RevocationSummary.of(certificates.revocationFiles());
    }

    /**
     * Describes the first certificate on the path of a peer's chain that is in the revocation file. The age of the file does not matter.
     *
     * @param dialed whether this server has opened the connection
     */
    public Optional<String> revoked(List<X509Certificate> chain, boolean dialed) {
        return (dialed ? certificates.outgoing() : certificates.incoming())
                .files()
                .flatMap(files -> files.revoked(chain));
    }

    /** Returns the fractional days until other members reject the certificate as expired: negative after that, NaN if unknown. */
    public double certificateDays() {
        return certificates.quorumDays();
    }

    /** Returns whether the certificate in use has failed the last {@link #check}. */
    public boolean isRejected() {
        return health().rejection().isPresent();
    }

    /** Reloads the changed files that pass the self-check, and then does the same as {@link #check}. */
    public synchronized void refresh(List<String> ownHosts) {
        if (certificates.reload(selfCheck(ownHosts), Set.of(Fault.values()))) {
            checkedHosts = Optional.empty();
        }
        check(ownHosts);
    }

    /**
     * Predicts whether members with the same settings accept this server in both directions, and updates {@link #health}. Call periodically.
     *
     * @param ownHosts the hosts in this server's own server line
     * @return the cause and the remedy, or empty if they accept it
     */
    public synchronized Optional<String> check(List<String> ownHosts) {
        if (isRejected() || !checkedHosts.equals(Optional.of(ownHosts))) {
            checkedHosts = Optional.of(ownHosts);
            Map<Fault, String> faults = certificates.check(selfCheck(ownHosts));
            presentSinceStartup.retainAll(faults.keySet());
            // Ignore a fault that has existed since startup and that a peer has disproved. A new fault is always
            // reported.
            health().setRejection(faults.entrySet().stream()
                    .filter(fault ->
                            !(presentSinceStartup.contains(fault.getKey()) && disproved.contains(fault.getKey())))
                    .map(Map.Entry::getValue)
                    .findFirst());
        }
        health().warnIfExpiring();
        return health().rejection();
    }

    /**
     * Records that a peer has responded on a connection of {@link #dialed}.
     *
     * @param hosts the hosts of all members. The peer accepts a certificate for any of them, even if it is not this server's
     */
    public void acceptedByPeer(Collection<String> hosts) {
        if (rules.clientAuth() == ClientAuth.NEED) {
            disproved.add(Fault.UNTRUSTED);
            if (checksClients && certificates.outgoing().names().stream().noneMatch(own -> own.isForAny(hosts))) {
                disproved.add(Fault.WRONG_NAME);
            }
        }
    }

    private SelfCheck selfCheck(List<String> ownHosts) {
        // A wildcard address does not reveal the host name that the other members use for this server.
        List<String> hosts = ownHosts.stream()
                .filter(host -> !WILDCARD_ADDRESS.matcher(host).matches())
                .toList();
        NameCheck nameCheck = hosts.isEmpty()
                ? acceptedNames()
                : (found, direction) ->
                        direction == Direction.INCOMING || checksClients ? mismatch(found, hosts) : Optional.empty();
        return new SelfCheck(
                rules,
                rules.clientAuth() != ClientAuth.NONE,
                certificates.revocation(),
                checksServers ? nameCheck : NameCheck.NONE);
    }

    /** Requires a name of the certificate in use, once a peer has shown that one of them is right. */
    private NameCheck acceptedNames() {
        List<String> own = certificates.incoming().names().stream()
                .flatMap(each -> each.hosts().stream())
                .toList();
        return disproved.contains(Fault.WRONG_NAME) && !own.isEmpty() ? NameCheck.anyOf(own) : NameCheck.NONE;
    }

    private Optional<String> mismatch(CertificateNames found, List<String> hosts) {
        if (found.isForAny(hosts) || (useReverseDns && found.isForAny(resolved(hosts)))) {
            return Optional.empty();
        }
        return Optional.of("is for " + found + ", but this server's server.N entry names " + String.join(", ", hosts)
                + ", so the other members will reject it. Use a name from the certificate in the server.N entries, or issue"
                + " a certificate for " + String.join(", ", hosts) + "."
                + (useReverseDns
                        ? ""
                        : " If the certificate has the host's address or its name in reverse DNS, you can instead set "
                                + PREFIX + "allowReverseDnsLookup=true on all members."));
    }

    /** Returns the addresses of the hosts and their names in reverse DNS. */
    private List<String> resolved(List<String> hosts) {
        List<String> found = new ArrayList<>();
        for (String host : hosts) {
            try {
                for (InetAddress address : InetAddress.getAllByName(host)) {
                    found.addAll(reverseDnsNames(address));
                }
            } catch (UnknownHostException unresolved) {
                LOG.debug("Cannot resolve {} to compare it with the certificate", host, unresolved);
            }
        }
        return found;
    }

    /**
     * Performs the handshake on an outgoing connection. Blocks; the socket's timeout applies to each read.
     *
     * @param socket the connected socket; the caller remains responsible for closing it
     * @param hosts the accepted hosts; the peer's certificate must match one of them
     */
    public SSLSocket dialed(Socket socket, Collection<String> hosts) throws IOException {
        String address = socket.getInetAddress().getHostAddress();
        Link link = new Link(certificates.outgoing(), socket, hosts, checksServers);
        return link.handshake(link.sockets().createSocket(socket, address, socket.getPort(), true), true);
    }

    /**
     * Performs the handshake on an incoming connection. Blocks; the socket's timeout applies to each read.
     *
     * @param consumed the bytes that were already read from the socket
     */
    public SSLSocket accepted(Socket socket, byte[] consumed, Collection<String> hosts) throws IOException {
        Link link = new Link(certificates.incoming(), socket, hosts, checksClients);
        SSLSocket secure =
                link.handshake(link.sockets().createSocket(socket, new ByteArrayInputStream(consumed), true), false);
        disproved.addAll(List.of(Fault.UNTRUSTED, Fault.WRONG_NAME));
        return secure;
    }

    /** Performs the handshake of one connection, and holds the host names that are accepted for its peer. */
    private final class Link {
        private final ServerContext context;
        private final Collection<String> hosts;
        private final boolean verifiesName;
        private final Supplier<List<String>> resolvedNames;

        Link(ServerContext context, Socket socket, Collection<String> hosts, boolean verifiesName) {
            this.context = context;
            InetAddress address = socket.getInetAddress();
            this.hosts = hosts;
            this.verifiesName = verifiesName;
            this.resolvedNames = () -> reverseDnsNames(address);
        }

        SSLSocketFactory sockets() {
            return context.forOneLink(trust -> new PeerTrust(trust, hosts, resolvedNames, verifiesName))
                    .getSocketFactory();
        }

        SSLSocket handshake(Socket layered, boolean client) throws IOException {
            SSLSocket socket = (SSLSocket) layered;
            socket.setUseClientMode(client);
            SSLParameters parameters = socket.getSSLParameters();
            rules.applyTo(parameters);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            if (context.files().isEmpty()) {
                check(socket);
            }
            return socket;
        }

        /**
         * Verifies the host name after the handshake, because an SSL context from a supplier class checks only the
         * certificate chain.
         */
        private void check(SSLSocket socket) throws IOException {
            try {
                X509Certificate leaf = (X509Certificate) socket.getSession().getPeerCertificates()[0];
                PeerTrust.check(leaf, hosts, resolvedNames, verifiesName);
            } catch (SSLPeerUnverifiedException none) {
                LOG.debug("The peer presented no certificate, which ssl.quorum.clientAuth allows", none);
            } catch (CertificateException refused) {
                socket.close();
                throw new SSLException(refused.getMessage(), refused);
            }
        }
    }

    private List<String> reverseDnsNames(InetAddress address) {
        return useReverseDns ? List.of(address.getHostAddress(), address.getHostName(), dns.apply(address)) : List.of();
    }
}
