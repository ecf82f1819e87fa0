package com.example.key;

import io.zookit.spi.*;
import io.zookit.spi.auth.*;
import io.zookit.spi.transport.PeerFacts;
import java.security.*;
import java.util.*;

public final class KeyProvider implements AuthSchemeProvider {
    public String id() { return "key"; }

    public List<Setting> settings() { return List.of(new Setting("sha256", null, "The hash of the key.")); }

    public AuthScheme create(PluginContext context) {
        String hash = context.settings().text("sha256").orElse("");
        if (!hash.matches("\\p{XDigit}{64}")) {
            throw context.settings().invalid("sha256", "expected 64 hexadecimal digits");
        }
        return new KeyScheme(HexFormat.of().parseHex(hash));
    }

    record KeyScheme(byte[] hash) implements AuthScheme {
        public String scheme() { return "key"; }

        public AuthExchange begin(PeerFacts peer) {
            return key -> MessageDigest.isEqual(hash, sha256(key))
                    ? new AuthStep.Identities(List.of("holder"))
                    : new AuthStep.Denied("wrong key");
        }

        public boolean valid(String id) { return id.equals("holder"); }

        public boolean matches(String identity, String expression) { return identity.equals(expression); }

        public boolean expandsAuth() { return true; }
    }

    static byte[] sha256(byte[] key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
