package io.zookit.assembly.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.X509Bundle;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Keys;
import io.zookit.assembly.fixture.Member;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics and admin ports over TLS, configured with Apache ZooKeeper's keys. */
@Tag("premerge")
class SecurePortsIT {
    @TempDir
    Path directory = Path.of("");

    private final Keys keys;

    SecurePortsIT(@TempDir Path files) throws Exception {
        keys = new Keys(files);
    }

    private HttpResponse<String> get(String uri, KeyManager... own) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own, new TrustManager[] {keys.trust()}, null);
        HttpClient client = HttpClient.newBuilder().sslContext(context).build();
        HttpRequest request = HttpRequest.newBuilder(URI.create(uri))
                .header("Authorization", "x509")
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Test
    void adminCommandsAndMetricsAreServedOverTls() throws Exception {
        int admin = Ports.free();
        int metrics = Ports.free();
        X509Bundle client = keys.issue("client");
        KeyManager[] own = client.toKeyManagerFactory().getKeyManagers();
        Path secret = keys.secret("server", keys.issue("server"));
        try (Member server = Member.standalone(
                Distribution.built(),
                directory,
                "authProvider.1=org.apache.zookeeper.server.auth.X509AuthenticationProvider",
                "admin.serverPort=" + admin,
                "admin.forceHttps=true",
                "admin.needClientAuth=true",
                "ssl.quorum.keyStore.location=" + secret,
                "ssl.quorum.trustStore.location=" + secret,
                "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                "metricsProvider.httpHost=127.0.0.1",
                "metricsProvider.httpPort=" + metrics,
                "metricsProvider.httpsPort=" + metrics,
                "metricsProvider.ssl.need.client.auth=false",
                "metricsProvider.ssl.keyStore.location=" + secret,
                "metricsProvider.ssl.trustStore.location=" + secret)) {
            assertTrue(server.process().lives());
            HttpResponse<String> snapshot = get("https://127.0.0.1:" + admin + "/commands/snapshot", own);
            assertEquals(200, snapshot.statusCode(), snapshot::body);
            assertThrows(IOException.class, () -> get("https://127.0.0.1:" + admin + "/commands/ruok"));
            assertEquals(400, HttpPage.get(admin, "/commands/ruok").status());

            String scrape;
            do {
                scrape = get("https://127.0.0.1:" + metrics + "/metrics").body();
                assertTrue(scrape.contains("\ncertificate_days_left "), scrape);
                // The client sees the rejection before the server counts it.
            } while (scrape.contains("\nunsuccessful_handshake 0.0\n"));
            String plain = HttpPage.get(metrics, "/metrics").body();
            assertTrue(plain.contains("\ncertificate_days_left "), plain);
        }
    }
}
