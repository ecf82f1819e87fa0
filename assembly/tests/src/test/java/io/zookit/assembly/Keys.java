package io.zookit.assembly;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.TrustManager;
import org.apache.zookeeper.client.ZKClientConfig;

/** An authority of a test and the certificates it issues, in files for servers and for Apache's client. */
final class Keys {
    private static final String PASSWORD = "changeit";

    private final Path directory;
    private final X509Bundle authority;

    Keys(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        this.authority = new CertificateBuilder()
                .ecp256()
                // Of several in a PEM file with the same name, Apache's client takes the last alone.
                .subject("CN=authority of " + directory.getFileName())
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private static CertificateBuilder named(String name) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .addSanDnsName("localhost")
                .addSanIpAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    }

    X509Bundle issue(String name) throws Exception {
        return named(name).buildIssuedBy(authority);
    }

    /** Issues a certificate for the first loopback addresses. */
    X509Bundle issueForLoopbacks(String name, int count) throws Exception {
        CertificateBuilder builder = named(name);
        for (int i = 2; i <= count; i++) {
            builder.addSanIpAddress("127.0.0." + i);
        }
        return builder.buildIssuedBy(authority);
    }

    /** For one address alone. */
    X509Bundle issueFor(String name, String address) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=" + name)
                .addSanIpAddress(address)
                .buildIssuedBy(authority);
    }

    /** Issues a certificate that matches one host name, and no address. */
    X509Bundle issueForHost(String host) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=" + host)
                .addSanDnsName(host)
                .buildIssuedBy(authority);
    }

    X509Bundle issueExpired(String name) throws Exception {
        return named(name)
                .notBefore(Instant.now().minus(Duration.ofDays(20)))
                .notAfter(Instant.now().minus(Duration.ofDays(10)))
                .buildIssuedBy(authority);
    }

    /** For a client that trusts this authority. */
    TrustManager trust() {
        return authority.toTrustManager();
    }

    /** A directory as Kubernetes mounts a Secret for TLS. */
    Path secret(String name, X509Bundle bundle) throws IOException {
        Path secret = Files.createDirectories(directory.resolve(name));
        Files.writeString(secret.resolve("tls.crt"), bundle.getCertificatePathPEM());
        Files.writeString(secret.resolve("tls.key"), bundle.getPrivateKeyPEM());
        Files.writeString(secret.resolve("ca.crt"), authority.getCertificatePEM());
        return secret;
    }

    /** The lines of a server's configuration that name a Secret. */
    static String[] linesFor(Path secret) {
        return new String[] {"ssl.keyStore.location=" + secret, "ssl.trustStore.location=" + secret};
    }

    /** The lines that name stores of Java. */
    String[] linesForStores(X509Bundle bundle) throws Exception {
        return new String[] {
            "ssl.keyStore.location=" + store(bundle, "JKS", ".jks"),
            "ssl.keyStore.password=" + PASSWORD,
            "ssl.trustStore.location=" + trusted(),
            "ssl.trustStore.password=" + PASSWORD
        };
    }

    /** The lines for links between servers, with files that Apache's servers take as well. */
    String[] linesForMembers(X509Bundle bundle) throws IOException {
        Path own = Files.createTempFile(directory, "member", ".pem");
        Files.writeString(own, bundle.getPrivateKeyPEM() + "\n" + bundle.getCertificatePathPEM());
        Path trusted = Files.writeString(directory.resolve("members-ca.pem"), authority.getCertificatePEM());
        return new String[] {"ssl.quorum.keyStore.location=" + own, "ssl.quorum.trustStore.location=" + trusted};
    }

    /** Settings of Apache's client that trusts this authority, without a certificate of its own. */
    ZKClientConfig client() throws Exception {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        settings.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        settings.setProperty("zookeeper.ssl.trustStore.location", trusted().toString());
        settings.setProperty("zookeeper.ssl.trustStore.password", PASSWORD);
        return settings;
    }

    /** The same with a certificate. */
    ZKClientConfig client(X509Bundle bundle) throws Exception {
        ZKClientConfig settings = client();
        settings.setProperty(
                "zookeeper.ssl.keyStore.location",
                store(bundle, "PKCS12", ".p12").toString());
        settings.setProperty("zookeeper.ssl.keyStore.password", PASSWORD);
        return settings;
    }

    private Path store(X509Bundle bundle, String type, String ending) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("own", bundle.getKeyPair().getPrivate(), PASSWORD.toCharArray(), bundle.getCertificatePath());
        return write(store, Files.createTempFile(directory, "own", ending));
    }

    private Path trusted() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", authority.getCertificate());
        return write(store, directory.resolve("authority.p12"));
    }

    private static Path write(KeyStore store, Path file) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }
}
