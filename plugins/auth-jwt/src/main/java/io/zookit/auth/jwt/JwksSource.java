package io.zookit.auth.jwt;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetRetrievalException;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.BoundedInputStream;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import io.zookit.model.TextFiles;
import io.zookit.spi.Settings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads a JSON Web Key Set of up to 1 MiB from a file or a URL. Redirects are followed only from HTTPS to HTTPS. The CA
 * and token files are read each time, because Kubernetes rotates them.
 */
final class JwksSource implements JWKSetSource<SecurityContext> {
    /** Nimbus refuses a text that reaches this size. */
    private static final int BYTES_LIMIT = (1 << 20) + 1;

    private static final String SAFE_URL =
            "(?i)(https://[^/@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?)(/\\S*)?";

    private final String location;
    private final boolean isUrl;
    private final Optional<Path> caFile;
    private final Optional<Path> bearerFile;
    private final int timeoutMillis;

    JwksSource(String location, Settings settings) {
        this.location = location;
        isUrl = location.contains("://");
        if (isUrl && !location.matches(SAFE_URL)) {
            throw settings.invalid("jwks", "expected a file path or an https URL; http is allowed only for localhost");
        }
        timeoutMillis = (int) settings.number("fetchTimeoutMillis", 1, 60_000);
        caFile = settings.text("caFile").map(Path::of);
        bearerFile = settings.text("bearerFile").map(Path::of);
    }

    /** Reads the local files, so that a mistake in them stops the startup. */
    void validate() throws IOException, ParseException, GeneralSecurityException {
        if (isUrl) {
            retriever();
        } else {
            read();
        }
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator unused, long nowMillis, SecurityContext none)
            throws JWKSetRetrievalException {
        try {
            return read();
        } catch (IOException | ParseException | GeneralSecurityException | RuntimeException e) {
            throw new JWKSetRetrievalException(e.toString(), e);
        }
    }

    private JWKSet read() throws IOException, ParseException, GeneralSecurityException {
        return JWKSet.parse(
                isUrl
                        ? retriever()
                                .retrieveResource(URI.create(location).toURL())
                                .getContent()
                        : TextFiles.read(new BoundedInputStream(Files.newInputStream(Path.of(location)), BYTES_LIMIT)));
    }

    private DefaultResourceRetriever retriever() throws IOException, GeneralSecurityException {
        SSLSocketFactory sockets = caFile.isEmpty() ? null : trusting(caFile.get());
        var retriever = new DefaultResourceRetriever(timeoutMillis, timeoutMillis, BYTES_LIMIT, true, sockets) {
            @Override
            protected HttpURLConnection openHTTPConnection(URL url) throws IOException {
                HttpURLConnection connection = super.openHTTPConnection(url);
                // A redirect keeps its protocol, so one from localhost could lead to another host without TLS.
                connection.setInstanceFollowRedirects(url.getProtocol().equals("https"));
                return connection;
            }
        };
        if (bearerFile.isPresent()) {
            String token =
                    TextFiles.read(Files.newInputStream(bearerFile.get())).replaceAll("\\s", "");
            retriever.setHeaders(Map.of("Authorization", List.of("Bearer " + token)));
        }
        return retriever;
    }

    private static SSLSocketFactory trusting(Path pem) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        var text = new ByteArrayInputStream(
                TextFiles.read(Files.newInputStream(pem)).getBytes(StandardCharsets.UTF_8));
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(text)) {
            store.setCertificateEntry("ca" + store.size(), certificate);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls.getSocketFactory();
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return location;
    }
}
