package io.zookit.auth.jwt;

import com.nimbusds.jose.JWSAlgorithm;
import io.zookit.model.TextFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.text.ParseException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON Web Key Set of up to 1 MiB from a file or a URL. Redirects are followed only from HTTPS to HTTPS. The CA
 * and token files are read each time, because Kubernetes rotates them.
 */
final class JwksSource {
    private static final int BYTES_MAX = 1 << 20;
    private static final String SAFE_URL =
            "(?i)(https://[^/@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?)(/\\S*)?";

    private final String location;
    private final @Nullable URI url;
    private final Optional<Path> caFile;
    private final Optional<Path> bearerFile;
    private final int timeoutMillis;
    private final List<JWSAlgorithm> algorithms;
    private final ServerClock clock;

    JwksSource(String location, List<JWSAlgorithm> algorithms, Settings settings, ServerClock clock) {
        if (location.contains("://") && !location.matches(SAFE_URL)) {
            throw settings.invalid("jwks", "expected a file path or an https URL; http is allowed only for localhost");
        }
        this.location = location;
        this.algorithms = algorithms;
        this.clock = clock;
        timeoutMillis = (int) settings.number("fetchTimeoutMillis", 1, 60_000);
        url = location.contains("://") ? URI.create(location) : null;
        caFile = settings.text("caFile").map(Path::of);
        bearerFile = settings.text("bearerFile").map(Path::of);
    }

    /** Reads the local files, so that a mistake in them stops the startup. */
    void validate() throws IOException, ParseException, GeneralSecurityException {
        if (url == null) {
            read();
        } else {
            request(url);
        }
    }

    KeySet read() throws IOException, ParseException, GeneralSecurityException {
        long deadlineMillis = clock.monotonicMillis() + timeoutMillis;
        if (url == null) {
            try (InputStream in = Files.newInputStream(Path.of(location))) {
                return KeySet.parse(text(in, Long.MAX_VALUE), algorithms);
            }
        }
        HttpURLConnection connection = request(url);
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("HTTP status " + connection.getResponseCode());
            }
            return KeySet.parse(text(connection.getInputStream(), deadlineMillis), algorithms);
        } finally {
            connection.disconnect();
        }
    }

    private String text(InputStream in, long deadlineMillis) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        byte[] buffer = new byte[8_192];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            text.write(buffer, 0, count);
            if (text.size() > BYTES_MAX) {
                throw new IOException("the key set exceeds " + BYTES_MAX + " bytes");
            }
            // The socket's timeout applies to each read, and would not end a slow response.
            if (clock.monotonicMillis() > deadlineMillis) {
                throw new SocketTimeoutException("the response took more than " + timeoutMillis + " ms");
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /** Prepares a request without connecting. */
    private HttpURLConnection request(URI target) throws IOException, GeneralSecurityException {
        SSLSocketFactory sockets = caFile.isEmpty() ? null : trusting(caFile.get());
        HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection();
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        // A redirect keeps its protocol, so one from localhost could lead to another host without TLS.
        connection.setInstanceFollowRedirects(connection instanceof HttpsURLConnection);
        if (sockets != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
        connection.setRequestProperty("Accept", "application/jwk-set+json, application/json, */*");
        if (bearerFile.isPresent()) {
            connection.setRequestProperty(
                    "Authorization",
                    "Bearer "
                            + TextFiles.read(Files.newInputStream(bearerFile.get()))
                                    .replaceAll("\\s", ""));
        }
        return connection;
    }

    private static SSLSocketFactory trusting(Path pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(pem)) {
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("ca" + store.size(), certificate);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls.getSocketFactory();
    }

    @Override
    public String toString() {
        return location;
    }
}
