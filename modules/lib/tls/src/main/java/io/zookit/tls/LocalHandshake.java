package io.zookit.tls;

import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509TrustManager;

/**
 * A handshake of this server with itself, in memory. It shows whether the keys work with the protocols and cipher suites, and which certificates
 * they select. It only records the certificates; {@link SelfCheck} validates them.
 */
final class LocalHandshake {
    private static final int STEPS_MAX = 100;
    private static final int BUFFER_BYTES = 64 << 10;

    private final TlsRules rules;
    private final List<X509Certificate> clientIssuers;
    private List<X509Certificate> serverChain = List.of();
    private List<X509Certificate> clientChain = List.of();

    /** @param clientIssuers the CAs of which the server requests a certificate; empty for any */
    LocalHandshake(TlsRules rules, List<X509Certificate> clientIssuers) {
        this.rules = rules.withoutNames();
        this.clientIssuers = clientIssuers;
    }

    void run(List<KeyManager> serverKeys, List<KeyManager> clientKeys) throws SSLException {
        SSLEngine server = engine(serverKeys, false);
        SSLEngine client = engine(clientKeys, true);
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer plaintext = ByteBuffer.allocate(BUFFER_BYTES);
        for (int i = 0; i < STEPS_MAX; i++) {
            step(client, toClient, toServer, plaintext);
            step(server, toServer, toClient, plaintext);
            if (server.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            }
        }
        throw new SSLException("the handshake has stalled");
    }

    List<X509Certificate> serverChain() {
        return serverChain;
    }

    List<X509Certificate> clientChain() {
        return clientChain;
    }

    private SSLEngine engine(List<KeyManager> keys, boolean client) throws SSLException {
        SSLEngine engine = ServerContext.newContext(keys.toArray(new KeyManager[0]), new Recorder())
                .createSSLEngine();
        engine.setUseClientMode(client);
        SSLParameters parameters = engine.getSSLParameters();
        rules.applyTo(parameters);
        parameters.setWantClientAuth(true);
        engine.setSSLParameters(parameters);
        engine.beginHandshake();
        return engine;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer plaintext)
            throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            default -> {
                engine.unwrap(in.flip(), plaintext);
                in.compact();
            }
        }
    }

    private final class Recorder implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            clientChain = List.of(chain);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            serverChain = List.of(chain);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return clientIssuers.toArray(new X509Certificate[0]);
        }
    }
}
