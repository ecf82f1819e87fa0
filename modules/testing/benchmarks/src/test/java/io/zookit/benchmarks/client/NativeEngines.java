package io.zookit.benchmarks.client;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import io.zookit.benchmarks.ClientWorkloadProvider.TlsEngines;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;

/** Client engines of BoringSSL. */
final class NativeEngines implements TlsEngines {
    private final SslContext context;

    NativeEngines(Path keyStore, char[] password) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(keyStore.toFile(), password);
            String alias = store.aliases().nextElement();
            X509Certificate certificate = (X509Certificate) store.getCertificate(alias);
            context = SslContextBuilder.forClient()
                    .sslProvider(SslProvider.OPENSSL)
                    .keyManager((PrivateKey) store.getKey(alias, password), certificate)
                    .trustManager(certificate)
                    .endpointIdentificationAlgorithm(null)
                    // Every server must choose the same key exchange.
                    .option(OpenSslContextOption.GROUPS, new String[] {"x25519"})
                    .option(OpenSslContextOption.USE_TASKS, false)
                    .build();
        } catch (GeneralSecurityException unusable) {
            throw new IOException("cannot read " + keyStore, unusable);
        }
    }

    @Override
    public SSLEngine create() {
        return context.newEngine(ByteBufAllocator.DEFAULT);
    }

    @Override
    public void release(SSLEngine engine) {
        ReferenceCountUtil.release(engine);
    }
}
