package io.zookit.tls;

import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private static final String NAMES = "ssl.hostnameVerification";
    private static final String CLIENT_NAMES = "ssl.clientHostnameVerification";
    private static final String REVERSE = ServerTls.REVERSE_DNS;

    private static final Pattern ANY_ADDRESS = Pattern.compile("\\[?[0.:]+\\]?");

    private final ServerTls incoming;

    /** The same object, unless a side has a store of its own. */
    private final ServerTls outgoing;

    private final TlsRules rules;
    private final boolean checksDialed;
    private final boolean checksDialers;
    private final boolean looksUp;
    private final Function<InetAddress, String> names;

    private PeerTls(ServerTls incoming, ServerTls outgoing, Settings settings, Function<InetAddress, String> names) {
        this.incoming = incoming;
        this.outgoing = outgoing;
        this.rules = incoming.rules().withoutNames();
        this.checksDialed = settings.flag(NAMES);
        this.checksDialers = checksDialed && settings.flag(CLIENT_NAMES);
        this.looksUp = settings.flag(REVERSE);
        this.names = names;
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
     * @param names performs the reverse lookup of an address
     */
    static PeerTls open(Settings settings, ServerClock clock, Function<InetAddress, String> names) {
        ServerTls incoming = ServerTls.open(settings, clock, PREFIX);
        boolean separate = Stream.of(Direction.values()).anyMatch(side -> side.hasOwnStore(settings, PREFIX));
        return new PeerTls(
                incoming,
                separate ? ServerTls.open(settings, clock, PREFIX, names, Direction.OUTGOING) : incoming,
                settings,
                names);
    }

    /** See {@link ServerTls#certificateDays}. */
    public double certificateDays() {
        return Math.min(incoming.certificateDays(), outgoing.certificateDays());
    }

    /** See {@link ServerTls#renewalDays}. */
    public double renewalDays() {
        return Math.min(incoming.renewalDays(), outgoing.renewalDays());
    }

    /** Reloads changed files; see {@link ServerTls#refresh}. */
    public void refresh() {
        sides().forEach(ServerTls::refresh);
    }

    /** Logs a warning if the certificate expires soon; see {@link ServerTls#warnIfExpiring}. */
    public void warnIfExpiring() {
        sides().forEach(ServerTls::warnIfExpiring);
    }

    private Stream<ServerTls> sides() {
        return Stream.of(incoming, outgoing).distinct();
    }

    /**
     * Returns whether one of this server's certificates matches one of the hosts. Always true if a configured supplier
     * class provides the SSL context, because the certificates are then unknown.
     */
    public boolean isFor(Collection<String> hosts) {
        return isFor(incoming, hosts);
    }

    private static boolean isFor(ServerTls side, Collection<String> hosts) {
        List<CertificateNames> own = ownNames(side);
        return own.isEmpty() || own.stream().anyMatch(each -> each.isForAny(hosts));
    }

    /**
     * Predicts whether members with the same settings will reject this server's certificate because of the host names
     * in it.
     *
     * @param hosts the hosts in this server's own server line
     * @return the cause and the fixes, or empty if the certificate will be accepted
     */
    public Optional<String> nameMismatch(Collection<String> hosts) {
        Optional<String> mismatch = nameMismatch(incoming, "keyStore", hosts);
        return mismatch.isEmpty() && checksDialers ? nameMismatch(outgoing, "client.keyStore", hosts) : mismatch;
    }

    private Optional<String> nameMismatch(ServerTls side, String store, Collection<String> hosts) {
        // Skip wildcard addresses: they do not reveal the host name that the other members use for this server.
        List<String> specific = hosts.stream()
                .filter(host -> !ANY_ADDRESS.matcher(host).matches())
                .toList();
        if (!checksDialed
                || specific.isEmpty()
                || isFor(side, specific)
                || (looksUp && isFor(side, resolved(specific)))) {
            return Optional.empty();
        }
        String found = ownNames(side).stream().map(CertificateNames::toString).collect(Collectors.joining(", "));
        return Optional.of(
                "the certificate in " + PREFIX + store + ".location is for " + ConnectionFailures.oneLine(found)
                        + ", but this server's line names " + String.join(", ", specific)
                        + ", so the other members will reject it. Use a name from the certificate in the server lines, or issue"
                        + " a certificate for " + String.join(", ", specific) + "."
                        + (looksUp
                                ? ""
                                : " If the certificate has the host's address or its name in reverse DNS, you can instead set "
                                        + PREFIX + "allowReverseDnsLookup=true on all members."));
    }

    private static List<CertificateNames> ownNames(ServerTls side) {
        List<CertificateNames> own = new ArrayList<>();
        for (X509Certificate leaf : side.current().leaves()) {
            try {
                own.add(CertificateNames.of(leaf));
            } catch (CertificateParsingException unreadable) {
                own.add(new CertificateNames(List.of()));
            }
        }
        return own;
    }

    /** Returns the addresses of the hosts and their names in reverse DNS. */
    private List<String> resolved(List<String> hosts) {
        List<String> found = new ArrayList<>();
        for (String host : hosts) {
            try {
                for (InetAddress address : InetAddress.getAllByName(host)) {
                    found.addAll(lookedUp(address));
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
        Link link = new Link(outgoing.current(), socket, hosts, checksDialed);
        return link.agreed(link.sockets().createSocket(socket, address, socket.getPort(), true), true);
    }

    /**
     * Performs the handshake on an incoming connection. Blocks; the socket's timeout applies to each read.
     *
     * @param begun the bytes that were already read from the socket
     */
    public SSLSocket accepted(Socket socket, byte[] begun, Collection<String> hosts) throws IOException {
        Link link = new Link(incoming.current(), socket, hosts, checksDialers);
        return link.agreed(link.sockets().createSocket(socket, new ByteArrayInputStream(begun), true), false);
    }

    /** Performs the handshake of one connection, and holds the host names that are accepted for its peer. */
    private final class Link {
        private final ServerContext context;
        private final Collection<String> hosts;
        private final boolean checks;
        private final Supplier<List<String>> further;

        Link(ServerContext context, Socket socket, Collection<String> hosts, boolean checks) {
            this.context = context;
            InetAddress address = socket.getInetAddress();
            this.hosts = hosts;
            this.checks = checks;
            this.further = () -> lookedUp(address);
        }

        SSLSocketFactory sockets() {
            return context.forOneLink(trust -> new PeerTrust(trust, hosts, further, checks))
                    .getSocketFactory();
        }

        SSLSocket agreed(Socket layered, boolean client) throws IOException {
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
                X509Certificate other = (X509Certificate) socket.getSession().getPeerCertificates()[0];
                PeerTrust.check(other, hosts, further, checks);
            } catch (SSLPeerUnverifiedException none) {
                LOG.debug("The peer presented no certificate, which ssl.quorum.clientAuth allows", none);
            } catch (CertificateException refused) {
                socket.close();
                throw new SSLException(refused.getMessage(), refused);
            }
        }
    }

    private List<String> lookedUp(InetAddress address) {
        return looksUp ? List.of(address.getHostAddress(), address.getHostName(), names.apply(address)) : List.of();
    }
}
