package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.transport.TransportException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * The id of this server and the addresses on which it accepts clients.
 *
 * @param serverId the id in the {@code myid} file, or 1 for a standalone server
 * @param clients the plaintext listen address; empty if clients must use TLS, or if a member serves none
 * @param secureClients the TLS listen address, if there is one
 */
record ServerIdentity(long serverId, Optional<InetSocketAddress> clients, Optional<InetSocketAddress> secureClients) {
    private static final long STANDALONE_SERVER_ID = 1;

    /**
     * Determines the identity. Host names are resolved here, so that an unknown one fails startup before recovery,
     * which may take a long time.
     *
     * @param config the valid result of {@link Config#withServerId}
     * @throws TransportException if a host name cannot be resolved
     */
    static ServerIdentity of(Config config) {
        Optional<InetSocketAddress> secure = config.secureClientPort().isPresent()
                ? Optional.of(address(
                        config.secureClientPortAddress(),
                        config.secureClientPort().getAsInt()))
                : Optional.empty();
        if (config.mode() != Mode.QUORUM) {
            // Without a configured port, the server listens only on the loopback address.
            InetSocketAddress clients = config.clientPort().isPresent()
                    ? address(config.clientPortAddress(), config.clientPort().getAsInt())
                    : resolved("127.0.0.1", 0);
            return new ServerIdentity(
                    STANDALONE_SERVER_ID,
                    unless(secure.isPresent() && config.clientPort().isEmpty(), clients),
                    secure);
        }
        long serverId = config.serverId().orElseThrow();
        Ensemble.ClientAddress clients = config.clientAddress(serverId);
        boolean everywhere = clients.host().equals(Config.ALL_ADDRESSES);
        InetSocketAddress address =
                address(everywhere ? Optional.empty() : Optional.of(clients.host()), clients.port());
        boolean noPlaintextPort = clients.port() == 0 && !BasicKey.CLIENT_PORT.isSet(config);
        return new ServerIdentity(serverId, unless(noPlaintextPort, address), secure);
    }

    private static Optional<InetSocketAddress> unless(boolean absent, InetSocketAddress address) {
        return absent ? Optional.empty() : Optional.of(address);
    }

    private static InetSocketAddress address(Optional<String> host, int port) {
        return host.map(name -> resolved(name, port)).orElseGet(() -> new InetSocketAddress(port));
    }

    private static InetSocketAddress resolved(String name, int port) {
        InetSocketAddress address = new InetSocketAddress(name, port);
        if (address.isUnresolved()) {
            throw new TransportException(
                    "Cannot listen for clients on " + name + ":" + port + ": the host name " + name
                            + " cannot be resolved. Correct the name in clientPortAddress, secureClientPortAddress or this server's"
                            + " server.N entry, or restart the server once the name resolves.",
                    new UnknownHostException(name));
        }
        return address;
    }
}
