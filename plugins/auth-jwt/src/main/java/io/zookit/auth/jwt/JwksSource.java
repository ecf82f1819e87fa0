package io.zookit.auth.jwt;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetRetrievalException;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.BoundedInputStream;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.zookit.model.TextFiles;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads a JSON Web Key Set of up to 1 MiB from a file or a URL. Redirects are followed only from HTTPS to HTTPS. The CA
 * and token files are read each time, because Kubernetes rotates them.
 */
final class JwksSource implements JWKSetSource<SecurityContext> {
    /** The member of a returned set that lists the defects of the keys that could not be parsed. */
    static final String MALFORMED = "malformed";

    private static final int BYTES_MAX = 1 << 20;

    private static final String SAFE_URL =
            "(?i)(https://[^/@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?)(/\\S*)?";

    private final String location;
    private final boolean isUrl;
    private final Optional<Path> caFile;
    private final Optional<Path> bearerFile;
    private final int timeoutMillis;
    private final ServerClock clock;

    JwksSource(String location, Settings settings, ServerClock clock) {
        this.clock = clock;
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
            request();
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

    /** Parses each key separately, because a malformed key must not invalidate the others (RFC 7517, section 5). */
    @SuppressWarnings("unchecked") // The names in a JSON object are strings.
    private JWKSet read() throws IOException, ParseException, GeneralSecurityException {
        Map<String, Object> set =
                JSONObjectUtils.parse(isUrl ? fetch() : text(Files.newInputStream(Path.of(location))));
        if (set == null || !(set.get("keys") instanceof List<?> entries)) {
            throw new ParseException("the JSON has no array \"keys\"", 0);
        }
        List<JWK> keys = new ArrayList<>();
        List<String> malformed = new ArrayList<>();
        for (Object entry : entries) {
            Map<?, ?> members = entry instanceof Map<?, ?> object ? object : Map.of();
            try {
                keys.add(JWK.parse((Map<String, Object>) members));
            } catch (ParseException | RuntimeException defect) {
                malformed.add(members.get("kid") + ": " + defect.getMessage());
            }
        }
        return new JWKSet(keys, Map.of(MALFORMED, malformed));
    }

    private static String text(InputStream in) throws IOException {
        return TextFiles.read(new BoundedInputStream(in, BYTES_MAX));
    }

    /** Nimbus's retriever limits only each read, so a response that trickles in would block all later refreshes. */
    private String fetch() throws IOException, GeneralSecurityException {
        long deadlineMillis = clock.monotonicMillis() + timeoutMillis;
        HttpURLConnection connection = request();
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("HTTP status " + connection.getResponseCode());
            }
            return text(new FilterInputStream(connection.getInputStream()) {
                @Override
                public int read(byte[] into, int from, int count) throws IOException {
                    if (clock.monotonicMillis() > deadlineMillis) {
                        throw new SocketTimeoutException("the response took more than " + timeoutMillis + " ms");
                    }
                    return in.read(into, from, count);
                }
            });
        } finally {
            connection.disconnect();
        }
    }

    /** Prepares a request without connecting. */
    private HttpURLConnection request() throws IOException, GeneralSecurityException {
        SSLSocketFactory sockets = caFile.isEmpty() ? null : trusting(caFile.get());
        var connection = (HttpURLConnection) URI.create(location).toURL().openConnection();
        connection.setConnectTimeout(timeoutMillis);
        connection.setReadTimeout(timeoutMillis);
        // A redirect keeps its protocol, so one from localhost could lead to another host without TLS.
        connection.setInstanceFollowRedirects(connection instanceof HttpsURLConnection);
        if (sockets != null && connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(sockets);
        }
        connection.setRequestProperty("Accept", "application/jwk-set+json, application/json, */*");
        if (bearerFile.isPresent()) {
            String token = TextFiles.read(Files.newInputStream(bearerFile.get()));
            connection.setRequestProperty("Authorization", "Bearer " + token.replaceAll("\\s", ""));
        }
        return connection;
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
