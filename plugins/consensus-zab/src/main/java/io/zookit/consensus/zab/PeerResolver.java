package io.zookit.consensus.zab;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves the host names of other servers, and keeps each member's last address for use during a DNS outage. Thread-safe. */
final class PeerResolver {
    private static final Logger LOG = LoggerFactory.getLogger(PeerResolver.class);

    /** A blocking lookup. */
    @FunctionalInterface
    interface Lookup {
        InetAddress address(String host) throws UnknownHostException;
    }

    private final Lookup lookup;
    private final Supplier<Collection<String>> memberHosts;
    private final Map<String, InetAddress> last = new ConcurrentHashMap<>();
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    PeerResolver(Lookup lookup, Supplier<Collection<String>> memberHosts) {
        this.lookup = lookup;
        this.memberHosts = memberHosts;
    }

    /**
     * Returns the current address of a host. Returns the last one if the lookup fails, or if an earlier lookup has not returned yet.
     *
     * @throws UnknownHostException if the lookup fails and no address is known
     */
    InetAddress resolve(String host) throws UnknownHostException {
        InetAddress known = last.get(host);
        if (!pending.add(host) && known != null) {
            return known;
        }
        try {
            InetAddress current = lookup.address(host);
            last.keySet().retainAll(memberHosts.get());
            last.put(host, current);
            failing.remove(host);
            return current;
        } catch (UnknownHostException unresolved) {
            if (known == null) {
                throw unresolved;
            }
            if (failing.add(host)) {
                LOG.warn("Cannot resolve {}; using its last address, {}", host, known.getHostAddress());
            }
            return known;
        } finally {
            pending.remove(host);
        }
    }

    /** Resolves a host only to learn its address. Blocks. */
    void refresh(String host) {
        try {
            var _ = resolve(host);
        } catch (UnknownHostException unresolved) {
            LOG.debug("Cannot resolve {} yet", host);
        }
    }
}
