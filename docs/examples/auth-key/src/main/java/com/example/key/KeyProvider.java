package com.example.key;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.AuthSchemeProvider;
import io.zookit.spi.auth.AuthStep;
import io.zookit.spi.transport.PeerFacts;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** Provides the scheme {@code key}, which gives the identity {@code holder} to each client that knows a key. */
public final class KeyProvider implements AuthSchemeProvider {
    @Override
    public String id() {
        return "key";
    }

    @Override
    public List<Setting> settings() {
        return List.of(new Setting("sha256", null, "The hash of the key."));
    }

    @Override
    public AuthScheme create(PluginContext context) {
        String hash = context.settings().text("sha256").orElse("");
        if (!hash.matches("\\p{XDigit}{64}")) {
            throw context.settings().invalid("sha256", "expected 64 hexadecimal digits");
        }
        return new KeyScheme(HexFormat.of().parseHex(hash));
    }

    record KeyScheme(byte[] hash) implements AuthScheme {
        @Override
        public String scheme() {
            return "key";
        }

        @Override
        public AuthExchange begin(PeerFacts peer) {
            return key -> MessageDigest.isEqual(hash, sha256(key))
                    ? new AuthStep.Identities(List.of("holder"))
                    : new AuthStep.Denied("wrong key");
        }

        @Override
        public boolean valid(String id) {
            return id.equals("holder");
        }

        @Override
        public boolean matches(String identity, String expression) {
            return identity.equals(expression);
        }

        @Override
        public boolean expandsAuth() {
            return true;
        }
    }

    static byte[] sha256(byte[] key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
