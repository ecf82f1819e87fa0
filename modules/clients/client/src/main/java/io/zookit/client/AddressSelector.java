package io.zookit.client;

import io.zookit.client.ServerList.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * Selects the next address to connect to. Goes through the servers round-robin and tries every address that a host name
 * currently resolves to, because one name may cover a whole ensemble.
 */
final class AddressSelector {
    /** Resolves host names. */
    interface Lookup {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** A server and one of its resolved addresses. */
    record Endpoint(Server server, InetAddress address) {
        /**
         * Starts to connect, and returns whether the connection was established immediately.
         *
         * @throws IOException if the attempt fails, or if the address is IPv6 and the process supports only IPv4
         */
        boolean connect(SocketChannel channel) throws IOException {
            try {
                return channel.connect(new InetSocketAddress(address, server.port()));
            } catch (UnsupportedAddressTypeException otherFamily) {
                throw new IOException("the address family is not supported by this process", otherFamily);
            }
        }

        @Override
        public String toString() {
            String at = address.getHostAddress();
            return at.equals(server.host()) ? server.toString() : server + " (" + at + ")";
        }
    }

    private final List<Server> servers;
    private final Lookup lookup;
    private final Random random;
    private final Deque<Endpoint> left = new ArrayDeque<>();
    private int turn;
    private int lastFound = 1;

    AddressSelector(List<Server> servers, Lookup lookup, Random random) {
        this.servers = servers;
        this.lookup = lookup;
        this.random = random;
    }

    /**
     * Returns the next address. A host name is resolved each time its server is reached in the rotation.
     *
     * @throws UnknownHostException if that name does not resolve
     */
    Endpoint next() throws UnknownHostException {
        if (left.isEmpty()) {
            Server server = servers.get(turn);
            turn = (turn + 1) % servers.size();
            List<InetAddress> found = new ArrayList<>(List.of(lookup.addresses(server.host())));
            Collections.shuffle(found, random);
            lastFound = Math.max(1, found.size());
            found.forEach(address -> left.add(new Endpoint(server, address)));
        }
        Endpoint next = left.poll();
        if (next == null) {
            throw new UnknownHostException("no address");
        }
        return next;
    }

    /** Returns whether every server has been tried in this pass. */
    boolean isRoundOver() {
        return left.isEmpty() && turn == 0;
    }

    /**
     * Estimates the total number of addresses: those found by the most recent lookup, plus one for each other server.
     */
    int count() {
        return servers.size() - 1 + lastFound;
    }

    /** Discards resolved addresses, which may be stale. */
    void forget() {
        left.clear();
    }

    /** Makes an address the next one to try. */
    void prefer(Endpoint place) {
        left.addFirst(place);
    }
}
