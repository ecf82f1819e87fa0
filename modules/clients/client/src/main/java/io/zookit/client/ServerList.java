package io.zookit.client;

import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The servers of a connect string, shuffled once so that clients spread across the ensemble.
 *
 * @param chroot the path that the client's paths are relative to; empty if there is none
 */
record ServerList(List<Server> servers, String chroot) {
    private static final int DEFAULT_PORT = 2181;
    private static final int PORT_MAX = 65535;

    /**
     * One server. Its name is resolved again for each pass over the list, because its address may change.
     *
     * @param host a host name or an address, without brackets
     */
    record Server(String host, int port) {
        @Override
        public String toString() {
            return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
        }
    }

    static ServerList parse(String text, Random random) {
        int slash = text.indexOf('/');
        String hosts = slash < 0 ? text : text.substring(0, slash);
        String chroot = slash < 0 ? "" : text.substring(slash).strip();
        if (chroot.equals(ZnodePath.ROOT)) {
            chroot = "";
        }
        if (!chroot.isEmpty() && ZnodePath.problem(chroot) != null) {
            throw new IllegalArgumentException(text + ": " + ZnodePath.problem(chroot));
        }
        List<Server> servers = new ArrayList<>();
        for (String part : hosts.split(",", -1)) {
            String server = part.strip();
            if (!server.isEmpty()) {
                servers.add(server(server));
            }
        }
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("\"" + text + "\" names no server: expected host:port,host:port/path");
        }
        Collections.shuffle(servers, random);
        return new ServerList(List.copyOf(servers), chroot);
    }

    private static Server server(String text) {
        int colon = text.lastIndexOf(':');
        boolean bracketed = text.startsWith("[");
        // More than one colon without brackets means an IPv6 address without a port.
        boolean hasPort = colon >= 0 && (bracketed ? !text.endsWith("]") : text.indexOf(':') == colon);
        String host = hasPort ? text.substring(0, colon) : text;
        if (bracketed && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        // Java resolves an empty host name to the local host, which is not what the user meant.
        if (host.isBlank() || host.indexOf('[') >= 0 || host.indexOf(']') >= 0) {
            throw new IllegalArgumentException(text + ": expected host:port, or [address]:port for IPv6");
        }
        return new Server(host, hasPort ? port(text, text.substring(colon + 1)) : DEFAULT_PORT);
    }

    private static int port(String server, String text) {
        try {
            int port = Integer.parseInt(text.strip());
            if (port > 0 && port <= PORT_MAX) {
                return port;
            }
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException(server + ": " + text + " is not a valid port", notANumber);
        }
        throw new IllegalArgumentException(server + ": " + text + " is not a valid port");
    }

    /** Prepends the chroot to a path. */
    String toServer(String path) {
        return path.equals(ZnodePath.ROOT) && !chroot.isEmpty() ? chroot : chroot + path;
    }

    /** Strips the chroot from a path. */
    String toClient(String path) {
        if (path.equals(chroot)) {
            return ZnodePath.ROOT;
        }
        return path.startsWith(chroot + "/") ? path.substring(chroot.length()) : path;
    }
}
