package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.KeyProperty;
import io.zookit.config.keys.Spelling;
import io.zookit.config.keys.ValueText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KeyCatalogueTest {
    private static List<Key> all() {
        return KeyCatalogue.groups().values().stream().flatMap(List::stream).toList();
    }

    @Test
    void everyKeyHasAMeaningAndEveryKeyWithoutEffectAReason() {
        for (Key key : all()) {
            assertTrue(key.meaning().endsWith("."), key.name());
            boolean needsReason = key.effect() == Effect.NONE || key.effect() == Effect.REFUSED;
            assertEquals(needsReason, !key.reason().isEmpty(), key.name());
            assertTrue(!key.reason().endsWith("."), key.name());
        }
    }

    @Test
    void everyDefaultHasTheFormOfItsKey() {
        for (Key key : all()) {
            if (!key.defaultValue().isEmpty()) {
                boolean wellFormed = switch (key.form().kind()) {
                    case NUMBER -> ValueText.number(key.defaultValue()).isPresent();
                    case SWITCH -> ValueText.flag(key.defaultValue()).isPresent();
                    case DECIMAL -> Double.parseDouble(key.defaultValue()) >= 0;
                    case TEXT -> true;
                };
                assertTrue(wellFormed, key.name());
            }
        }
    }

    @Test
    void patternMatchesManyKeys() {
        assertEquals("server.N", catalogueName("server.17"));
        assertEquals("authProvider.N", catalogueName("authProvider.sasl"));
        assertEquals("metricsProvider.*", catalogueName("metricsProvider.somethingElse"));
        assertEquals("metricsProvider.className", catalogueName("metricsProvider.className"));
        assertEquals("ssl.quorum.keyStore.location", catalogueName("ssl.quorum.keyStore.location"));
        assertEquals("ssl.keyStore.location", catalogueName("ssl.keyStore.location"));
        assertEquals(Optional.empty(), KeyCatalogue.find("server."));
        assertEquals(Optional.empty(), KeyCatalogue.find("ssl.nothing"));
        assertEquals(Optional.empty(), KeyCatalogue.find("serverx"));
    }

    @Test
    void containsEveryKeyThatApacheZooKeeperReads() {
        for (String name : ApacheNames.PREFIXED) {
            assertTrue(KeyCatalogue.find(name).isPresent(), name);
        }
        for (String name : ApacheNames.FILE) {
            assertTrue(KeyCatalogue.find(name).isPresent(), name);
        }
        for (String name : ApacheNames.BARE) {
            assertEquals(Spelling.BARE, KeyCatalogue.find(name).orElseThrow().spelling(), name);
        }
    }

    @Test
    void everyKeyBelongsToZookitOrToApache() {
        Set<String> apacheKeys = new TreeSet<>();
        for (List<String> names : List.of(ApacheNames.PREFIXED, ApacheNames.FILE, ApacheNames.BARE)) {
            for (String name : names) {
                KeyCatalogue.find(name).ifPresent(key -> apacheKeys.add(key.name()));
            }
        }
        for (Key key : all()) {
            // Those strings lack key patterns, keys of clients, scripts and libraries, and keys that are newer than
            // that release.
            boolean isApacheKey = apacheKeys.contains(key.name())
                    || key.name().startsWith("ssl.x509.clientCert")
                    || (key.isPattern()
                            && !key.name().startsWith("limits.")
                            && !key.name().startsWith("gateway."))
                    || KeyCatalogue.isForeign(key)
                    || key.name().startsWith("metricsProvider.")
                    || key.name().matches("ssl(\\.quorum)?\\.(client\\.keyStore|server\\.trustStore)\\..*")
                    || key.name().startsWith("multiRead.")
                    || key.name().equals("kerberos.shutdownTimeoutMs")
                    || key.name().equals("jute.maxbuffer.extrasize");
            assertEquals(!isApacheKey, key.isOurs(), key.name());
        }
    }

    @Test
    void passwordsAndTheirDigestsAreDeclaredSecret() {
        for (Key key : all()) {
            boolean secret = key.name().matches("(?i).*(password|superDigest|secret|token|credentials)");
            assertEquals(secret, KeyCatalogue.has(key.name(), KeyProperty.SECRET), key.name());
        }
    }

    @Test
    void theNearestNameIsFound() {
        List<String> names = List.of("dataDir", "dataLogDir", "clientPort", "snapCount");
        assertEquals(Optional.of("clientPort"), NearestName.of("cleintPort", names));
        assertEquals(Optional.of("dataDir"), NearestName.of("DATADIR", names));
        assertEquals(Optional.of("snapCount"), NearestName.of("snapCont", names));
        assertEquals(Optional.empty(), NearestName.of("colour", names));
        assertEquals(Optional.empty(), NearestName.of("", names));
        assertEquals(" Did you mean dataDir?", NearestName.question("dataDi", names));
    }

    private static String catalogueName(String key) {
        return KeyCatalogue.find(key).orElseThrow().name();
    }
}
