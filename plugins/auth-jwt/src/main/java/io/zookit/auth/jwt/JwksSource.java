package io.zookit.auth.jwt;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import io.zookit.spi.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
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
import org.jspecify.annotations.Nullable;

/** Reads a JSON Web Key Set from a file or a URL. The CA and token files are read each time, because Kubernetes rotates them. */
final class JwksSource {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final String SAFE_URL =
            "(?i)(https://[^/@]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?)(/\\S*)?";

    private final String location;
    private final @Nullable URI url;
    private final Optional<Path> caFile;
    private final Optional<Path> bearerFile;

    JwksSource(String location, Settings settings) {
        if (location.contains("://") && !location.matches(SAFE_URL)) {
            throw settings.invalid("jwks", "expected a file path or an https URL; http is allowed only for localhost");
        }
        this.location = location;
        url = location.contains("://") ? URI.create(location) : null;
        caFile = settings.text("caFile").map(Path::of);
        bearerFile = settings.text("bearerFile").map(Path::of);
    }

    /** Reads the local files, so that a mistake in them stops the startup. */
    void validate() throws IOException, ParseException, GeneralSecurityException {
        if (url == null) {
            read();
        } else {
            retriever();
        }
    }

    JWKSet read() throws IOException, ParseException, GeneralSecurityException {
        return JWKSet.parse(
                url == null
                        ? Files.readString(Path.of(location))
                        : retriever().retrieveResource(url.toURL()).getContent());
    }

    private DefaultResourceRetriever retriever() throws IOException, GeneralSecurityException {
        DefaultResourceRetriever retriever = new DefaultResourceRetriever(
                TIMEOUT_MILLIS, TIMEOUT_MILLIS, BYTES_MAX, true, caFile.isEmpty() ? null : trusting(caFile.get()));
        if (bearerFile.isPresent()) {
            retriever.setHeaders(Map.of(
                    "Authorization",
                    List.of("Bearer " + Files.readString(bearerFile.get()).replaceAll("\\s", ""))));
        }
        return retriever;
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
