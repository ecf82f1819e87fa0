package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExposureSummaryTest {
    private static final String OPEN = "Unprotected access to this server: ";
    private static final String CLOSED = "There is no unprotected access from other hosts";
    private static final String PAGE = " (see docs/operate/security.md to restrict access)";
    private static final String MEMBERS =
            "initLimit=5\nsyncLimit=5\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n";

    private static String open(String address, String lines) throws Exception {
        Config config = Config.parse("zoo.cfg", "dataDir=/data\n" + lines, Map.of());
        return ExposureSummary.text(config, new InetSocketAddress(InetAddress.getByName(address), 2181));
    }

    @Test
    void defaultServerIsExposedAndALoopbackServerIsNot() throws Exception {
        assertEquals(
                OPEN + "clients connect without TLS, clients need not authenticate" + PAGE,
                open("0.0.0.0", "clientPort=2181\n"));
        assertEquals(CLOSED, open("127.0.0.1", "clientPort=2181\nclientPortAddress=127.0.0.1\n"));
        assertEquals(
                OPEN + "clients connect without TLS, no ACL is checked" + PAGE,
                open("0.0.0.0", "clientPort=2181\nsessionRequireClientSASLAuth=true\nskipACL=yes\n"));
    }

    @Test
    void tlsPortRequiringCertificatesIsNotReportedAsOpen() throws Exception {
        assertEquals(CLOSED, open("0.0.0.0", "secureClientPort=2281\n"));
        assertEquals(
                OPEN + "clients need not authenticate" + PAGE,
                open("0.0.0.0", "secureClientPort=2281\nssl.clientAuth=none\n"));
    }

    @Test
    void anEmptyValueRestoresTheDefault() throws Exception {
        assertEquals(CLOSED, open("0.0.0.0", "secureClientPort=2281\nssl.clientAuth=\n"));
    }

    @Test
    void peerTrafficIsProtectedByTlsOrSasl() throws Exception {
        String clients = "secureClientPort=2281\n" + MEMBERS;
        String strangers = OPEN + "other servers need no certificate or login" + PAGE;
        assertEquals(strangers, open("0.0.0.0", clients));
        assertEquals(strangers, open("0.0.0.0", clients + "sslQuorum=true\nportUnification=true\n"));
        assertEquals(CLOSED, open("0.0.0.0", clients + "sslQuorum=true\n"));
        assertEquals(strangers, open("0.0.0.0", clients + "sslQuorum=true\nssl.quorum.clientAuth=want\n"));
        assertEquals(CLOSED, open("0.0.0.0", clients + "quorum.auth.serverRequireSasl=true\n"));
    }
}
