package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerAddressesTest {
    private static final Endpoint FIRST = Endpoint.of("10.0.0.1");

    @Test
    void onlyNamesWithSeveralAddressesAreExpanded() {
        Map<String, List<String>> names = Map.of(
                "all", List.of("10.0.0.1", "10.0.0.2", "::2"),
                "one", List.of("10.0.0.3"),
                "none", List.of(),
                "10.0.0.2", List.of("10.0.0.2"));
        ServerAddresses servers = new ServerAddresses(Endpoint.parseAll("all,one,none,10.0.0.2"));
        assertEquals(Endpoint.parseAll("10.0.0.1,10.0.0.2,[::2],one,none"), servers.resolve(names::get, List.of()));
        assertEquals(Endpoint.of("all"), servers.listed(FIRST));
        assertEquals(Endpoint.of("10.0.0.2"), servers.listed(Endpoint.of("10.0.0.2")));
    }

    @Test
    void theNameOfAnAddressIsRememberedOnlyWhileItIsInUse() {
        ServerAddresses servers = new ServerAddresses(Endpoint.parseAll("all"));
        servers.resolve(name -> List.of("10.0.0.1", "10.0.0.2"), List.of());
        servers.resolve(name -> List.of(), List.of(FIRST));
        assertEquals(Endpoint.of("all"), servers.listed(FIRST));
        servers.resolve(name -> List.of(), List.of());
        assertEquals(FIRST, servers.listed(FIRST));
    }
}
