package io.zookit.gateway;

import io.zookit.wire.Endpoint;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The addresses of {@code --servers}. A name with several addresses may refer to several members, so each of them is
 * queried separately, under its numeric address. Only {@link #listed} is thread-safe.
 */
final class ServerAddresses {
    private final List<Endpoint> servers;
    private final Map<Endpoint, Endpoint> listedByNumeric = new ConcurrentHashMap<>();

    ServerAddresses(List<Endpoint> servers) {
        this.servers = servers;
    }

    /**
     * Resolves the names again, and returns the addresses to query.
     *
     * @param resolver returns the numeric addresses of a host
     * @param inUse the addresses whose names must be remembered, even if the names no longer have them
     */
    List<Endpoint> resolve(Function<String, List<String>> resolver, Collection<Endpoint> inUse) {
        Set<Endpoint> all = new LinkedHashSet<>();
        for (Endpoint server : servers) {
            List<String> hosts = resolver.apply(server.host());
            if (hosts.size() <= 1) {
                all.add(server);
                continue;
            }
            for (String host : hosts) {
                Endpoint numeric = new Endpoint(host, server.port());
                if (all.add(numeric) && !servers.contains(numeric)) {
                    listedByNumeric.put(numeric, server);
                }
            }
        }
        listedByNumeric.keySet().removeIf(numeric -> !all.contains(numeric) && !inUse.contains(numeric));
        return List.copyOf(all);
    }

    /** Returns the entry of {@code --servers} from which an address was resolved, or else the address itself. */
    Endpoint listed(Endpoint address) {
        return listedByNumeric.getOrDefault(address, address);
    }
}
