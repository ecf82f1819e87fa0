package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {
    @ParameterizedTest
    @CsvSource({"zk1, zk1, 2181", "zk1:3181, zk1, 3181", "[::1]:3181, ::1, 3181", "[fe80::1], fe80::1, 2181"})
    void addressesAreParsedLikeAConnectString(String text, String host, int port) {
        assertEquals(new Endpoint(host, port), Endpoint.of(text));
        assertEquals(new Endpoint(host, port), Endpoint.of(new Endpoint(host, port).toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":2181", "zk1:", "zk1:0", "zk1:99999", "zk1:x", "::1", "[::1", "[]:1", "[::1]x"})
    void invalidAddressIsRejected(String text) {
        assertThrows(IllegalArgumentException.class, () -> Endpoint.of(text));
    }
}
