package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.transport.PeerFacts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class TokenOptionsTest {
    private String tokenFile;

    @BeforeEach
    void writeToken(@TempDir Path directory) throws IOException {
        tokenFile = "--token-file=" + Files.writeString(directory.resolve("token"), "secret");
    }

    private static GatewayOptions parse(String... options) {
        return GatewayOptions.of(new CommandLine(GatewayOptions.specification())
                .parseArgs(Stream.concat(Stream.of("--servers=127.0.0.1:1"), Stream.of(options))
                        .toArray(String[]::new)));
    }

    private static PeerFacts client(String host) {
        InetSocketAddress address = new InetSocketAddress(host, 1);
        return new PeerFacts(address, address, List.of());
    }

    @Test
    void onlyLoopbackClientsGetTheToken() {
        GatewayOptions options = parse(tokenFile, "--share-token", "--token-scheme=own");
        assertEquals("own", options.tokenFile().scheme());
        assertTrue(options.sharesToken(client("127.0.0.1")));
        assertTrue(options.sharesToken(client("::1")));
        assertFalse(options.sharesToken(client("192.0.2.1")));
        assertFalse(parse().sharesToken(client("127.0.0.1")));
    }

    @Test
    void sharingMustBeExplicitAndPossible() {
        for (String[] options : new String[][] {
            {tokenFile},
            {"--share-token"},
            {"--token-scheme=own"},
            {tokenFile + ".missing", "--share-token"},
            {tokenFile, "--share-token", "--token-scheme= "},
            {tokenFile, "--share-token", "--allow-plain-proxy"}
        }) {
            assertThrows(IllegalArgumentException.class, () -> parse(options));
        }
    }
}
