package io.zookit.assembly.plugins;

import com.sun.net.httpserver.HttpServer;
import io.zookit.assembly.fixture.Client;
import java.net.InetSocketAddress;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;

/** Signs tokens like those of Kubernetes service accounts, and publishes its current key on loopback. */
final class TokenIssuer implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private KeyPair key;
    private int keyId;

    TokenIssuer() throws Exception {
        rotate();
        server.createContext("/", exchange -> {
            byte[] body = Client.bytes(jwks());
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Replaces the key, and withdraws the previous one. */
    synchronized void rotate() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        key = generator.generateKeyPair();
        keyId++;
    }

    private synchronized String jwks() {
        return "{'keys':[{'kty':'RSA','kid':'%d','e':'AQAB','n':'%s'}]}"
                .formatted(
                        keyId,
                        base64(((RSAPublicKey) key.getPublic()).getModulus().toByteArray()))
                .replace('\'', '"');
    }

    synchronized byte[] token(String user, String namespace, long validSeconds) throws Exception {
        String signed = json("{'alg':'RS256','kid':'%d'}".formatted(keyId)) + "."
                + json("{'iss':'%s','aud':['zookit'],'sub':'%s','exp':%d,'kubernetes.io':{'namespace':'%s'}}"
                        .formatted(url(), user, Instant.now().getEpochSecond() + validSeconds, namespace));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key.getPrivate());
        signature.update(Client.bytes(signed));
        return Client.bytes(signed + "." + base64(signature.sign()));
    }

    private static String json(String text) {
        return base64(Client.bytes(text.replace('\'', '"')));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
