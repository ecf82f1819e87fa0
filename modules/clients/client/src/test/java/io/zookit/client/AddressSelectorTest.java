package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.ServerList.Server;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddressSelectorTest {
    private final AddressSelector addresses = new AddressSelector(
            List.of(new Server("both", 1), new Server("none", 2), new Server("one", 3)),
            AddressSelectorTest::lookUp,
            new Random(1));

    private static InetAddress[] lookUp(String host) throws UnknownHostException {
        return switch (host) {
            case "both" -> new InetAddress[] {address(1), address(2)};
            case "one" -> new InetAddress[] {address(3)};
            default -> throw new UnknownHostException(host);
        };
    }

    private static InetAddress address(int last) throws UnknownHostException {
        return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) last});
    }

    @Test
    void everyAddressOfEveryServerIsTriedInTurn() throws Exception {
        assertTrue(addresses.isRoundOver());
        Set<String> both = Set.of(addresses.next().toString(), addresses.next().toString());
        assertEquals(Set.of("both:1 (127.0.0.1)", "both:1 (127.0.0.2)"), both);
        assertEquals(4, addresses.count());
        assertThrows(UnknownHostException.class, addresses::next);
        assertFalse(addresses.isRoundOver());
        assertEquals("one:3 (127.0.0.3)", addresses.next().toString());
        assertTrue(addresses.isRoundOver());
        assertTrue(addresses.next().toString().startsWith("both:1"));
    }

    @Test
    void addressCanBePreferredAndStaleAddressesDropped() throws Exception {
        Endpoint first = addresses.next();
        Endpoint other = addresses.next();
        addresses.forget();
        addresses.prefer(first);
        addresses.prefer(other);
        assertEquals(other, addresses.next());
        assertEquals(first, addresses.next());
        addresses.prefer(first);
        addresses.forget();
        assertThrows(UnknownHostException.class, addresses::next, "it is the turn of the second server");
    }
}
