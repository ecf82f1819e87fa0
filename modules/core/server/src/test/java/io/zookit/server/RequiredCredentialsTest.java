package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.model.Id;
import io.zookit.pipeline.limits.RequiredCredentials;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredCredentialsTest {
    private static final List<Id> ANY_PASSWORD = List.of(new Id("digest", "anyone:hash"));

    private static PeerFacts from(String host) {
        InetSocketAddress address = new InetSocketAddress(host, 1);
        return new PeerFacts(address, address, List.of());
    }

    /** A caller with an arbitrary password and no certificate is admitted exactly if a client port would admit it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clientPort=2181 | true | true
            secureClientPort=2281 | false | false
            secureClientPort=2281 ssl.clientAuth=NEED | false | false
            secureClientPort=2281 ssl.clientAuth= | false | false
            secureClientPort=2281 ssl.clientAuth=want | true | true
            secureClientPort=2281 ssl.clientAuth=none | true | true
            secureClientPort=2281 server.1=zk1:2888:3888;2281 | false | false
            secureClientPort=2281 server.1=zk1:2888:3888;2181 | true | true
            secureClientPort=2281 clientPort=2181 | true | true
            secureClientPort=2281 clientPort=2181 clientPortAddress=192.0.2.1 | true | true
            secureClientPort=2281 clientPort=2181 clientPortAddress=127.0.0.1 | true | false
            secureClientPort=2281 clientPort=2181 clientPortAddress=localhost | true | false
            secureClientPort=2281 clientPort=2181 clientPortAddress=[::1] | true | false
            clientPort=2181 client.portUnification=true | true | true
            clientPort=2181 sessionRequireClientSASLAuth=true | false | false
            clientPort=2181 enforce.auth.enabled=true enforce.auth.schemes=x509,jwt | false | false
            clientPort=2181 enforce.auth.schemes=x509 | true | true
            clientPort=2181 enforce.auth.enabled=true enforce.auth.schemes=digest | true | true
            secureClientPort=2281 enforce.auth.enabled=true enforce.auth.schemes=digest | false | false
            """)
    void otherPortsRequireWhatTheClientPortsRequire(String lines, boolean local, boolean remote) {
        RequiredCredentials required = RequiredSchemes.accepted(
                Config.parse("zoo.cfg", "dataDir=/data\n" + lines.replace(' ', '\n'), Map.of()));
        assertEquals(local, required.admits(from("127.0.0.1"), ANY_PASSWORD));
        assertEquals(remote, required.admits(from("192.0.2.7"), ANY_PASSWORD));
        PeerFacts sidecar =
                new PeerFacts(new InetSocketAddress("127.0.0.6", 1), new InetSocketAddress("192.0.2.1", 1), List.of());
        assertEquals(remote, required.admits(sidecar, ANY_PASSWORD));
        assertEquals(!remote || lines.endsWith("=digest"), required.isEnforced());
        assertTrue(required.admits(from("192.0.2.7"), List.of(new Id("super", ""))));
    }
}
