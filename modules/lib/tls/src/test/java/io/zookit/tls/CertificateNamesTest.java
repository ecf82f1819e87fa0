package io.zookit.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.pkitesting.CertificateBuilder;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {
    private static CertificateNames names(CertificateBuilder builder) throws Exception {
        return CertificateNames.of(
                builder.buildIssuedBy(KeyFiles.authority("authority")).getCertificate());
    }

    private static void assertFor(boolean expected, CertificateNames names, String... hosts) {
        for (String host : hosts) {
            assertEquals(expected, names.isForAny(List.of("elsewhere.example.org", host)), host);
        }
    }

    @Test
    void alternativeNamesOverrideTheCommonName() throws Exception {
        CertificateNames names = names(KeyFiles.builder()
                .subject("CN=zk9.example.org")
                .addSanDnsName("ZK1.example.org")
                .addSanIpAddress(InetAddress.getByName("10.0.0.7"))
                .addSanIpAddress(InetAddress.getByName("fd00::7")));
        assertFor(true, names, "zk1.example.org", "zk1.EXAMPLE.org.", "10.0.0.7", "fd00:0:0:0:0:0:0:7", "[fd00::7]");
        assertFor(false, names, "zk9.example.org", "10.0.0.8", "example.org", "a.zk1.example.org", "");
        assertEquals("zk1.example.org, 10.0.0.7, fd00:0:0:0:0:0:0:7", names.toString());
    }

    @Test
    void commonNameIsUsedWithoutAlternativeNames() throws Exception {
        CertificateNames names = names(KeyFiles.builder().subject("OU=Servers,CN=zk1.example.org,O=Example"));
        assertFor(true, names, "zk1.example.org");
        assertFor(false, names, "Example", "example.org", "Servers");
        assertFor(true, names(KeyFiles.builder().subject("CN=10.0.0.7")), "10.0.0.7");
    }

    /** A comma or an equals sign within a value does not end it, or start another one. */
    @Test
    void aCommonNameMayContainSeparators() throws Exception {
        CertificateNames longer = names(KeyFiles.builder().subject("CN=zk1.example.org\\,x,O=Example"));
        assertFor(false, longer, "zk1.example.org", "x");
        assertEquals("zk1.example.org,x", longer.toString());
        CertificateNames within = names(KeyFiles.builder().subject("O=Example\\,CN=zk1.example.org"));
        assertFor(false, within, "zk1.example.org");
        CertificateNames several =
                names(KeyFiles.builder().subject("OU=Servers+CN=zk1.example.org,CN=zk2.example.org"));
        assertEquals("zk1.example.org", several.toString());
    }

    @Test
    void wildcardMatchesExactlyOneLabel() {
        CertificateNames names = new CertificateNames(List.of("*.zk.ns.svc", "*.0.0.7"));
        assertFor(true, names, "zk-0.zk.ns.svc", "ZK-1.zk.ns.svc");
        assertFor(false, names, "zk.ns.svc", "a.b.zk.ns.svc", "zk-0.zk.other.svc", "10.0.0.7", ".zk.ns.svc");
    }

    @Test
    void certificateWithoutAHostMatchesNoHost() throws Exception {
        CertificateNames names = names(KeyFiles.builder().subject("O=Example"));
        assertFor(false, names, "Example", "");
        assertEquals("no host", names.toString());
    }
}
