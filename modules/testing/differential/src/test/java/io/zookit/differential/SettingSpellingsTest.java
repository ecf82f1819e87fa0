package io.zookit.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.keys.Effect;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.Spelling;
import io.zookit.config.keys.ValueForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares how both servers interpret common spellings of every boolean and numeric setting. */
@Tag("slow")
class SettingSpellingsTest {
    private static final List<String> SPELLINGS = List.of(
            "true",
            "false",
            "yes",
            "no",
            "on",
            "off",
            "1",
            "0",
            "TRUE",
            "False",
            "Yes",
            "YES",
            "No",
            "NO",
            "On",
            "OFF",
            " true ",
            "\ttrue",
            " yes ",
            " no\t",
            "-1",
            "-7",
            "5",
            "0x10",
            "010",
            "+5",
            "64M",
            "2.5",
            "99999999999",
            "enabled",
            "");

    /**
     * A test cannot query these keys. ZooKeeper reads them inside a running server, or in classes that need Jetty or a
     * Kerberos configuration.
     */
    private static final List<String> UNREACHABLE = List.of(
            "IPAuthenticationProvider.usexforwardedfor",
            "admin.enableServer",
            "admin.forceHttps",
            "admin.idleTimeout",
            "admin.needClientAuth",
            "admin.portUnification",
            "admin.rateLimiterIntervalInMS",
            "admin.restore.enabled",
            "admin.serverPort",
            "admin.snapshot.enabled",
            "allowSaslFailedClients",
            "audit.enable",
            "client.certReload",
            "client.portUnification",
            "clientTcpKeepAlive",
            "cnxTimeout",
            "db.autocreate",
            "electionPortBindRetry",
            "kerberos.canonicalizeHostNames",
            "kerberos.minReLoginTimeMs",
            "kerberos.removeHostFromPrincipal",
            "kerberos.removeRealmFromPrincipal",
            "leader.maxConcurrentDiffSyncs",
            "leader.maxConcurrentSnapSyncs",
            "leaderServes",
            "maxGetChildrenResponseCacheSize",
            "metricsProvider.exportJvmInfo",
            "metricsProvider.httpPort",
            "metricsProvider.httpsPort",
            "metricsProvider.ssl.need.client.auth",
            "metricsProvider.ssl.want.client.auth",
            "multiRead.maxOps",
            "multiRead.maxResponseBytes",
            "netty.server.outstandingHandshake.limit",
            "nio.sessionlessCnxnTimeout",
            "observer.election.DelayMs",
            "observer.reconnectDelayMs",
            "requireKerberosConfig",
            "ssl.handshakeDetectionTimeoutMillis",
            "ssl.quorum.handshakeDetectionTimeoutMillis",
            "ssl.x509.clientCertIdSanExtractMatcherGroupIndex",
            "ssl.x509.clientCertIdSanMatchType",
            "tcpKeepAlive");

    @TempDir
    private Path directory;

    private record Trial(String file, Key key, String value) {}

    /** The groups of keys that can share a file without one key hiding the results for the others. */
    private enum Family {
        PARSER(ApacheSettings.PARSER_ONLY),
        FRACTIONS(ApacheSettings.THROTTLE_ONLY + "fractions-"),
        WEIGHT_SWITCH(ApacheSettings.THROTTLE_ONLY + "weights-"),
        PROPERTIES("properties-");

        private final String prefix;

        Family(String prefix) {
            this.prefix = prefix;
        }

        static Family of(Key key) {
            if (key.spelling() == Spelling.FILE || key.name().startsWith("multiAddress.")) {
                return PARSER;
            }
            if (key.form().kind() == ValueForm.Kind.DECIMAL) {
                return FRACTIONS;
            }
            return key.name().equals("connection_throttle_weight_enabled") ? WEIGHT_SWITCH : PROPERTIES;
        }
    }

    private static List<Key> keys(Family family) {
        return KeyCatalogue.groups().values().stream()
                .flatMap(List::stream)
                .filter(key -> key.effect() == Effect.SERVER || key.effect() == Effect.PLUGIN)
                .filter(key -> key.form().kind() != ValueForm.Kind.TEXT && !key.isPattern() && !key.isOurs())
                .filter(key -> key.spelling() != Spelling.BARE && Family.of(key) == family)
                .toList();
    }

    @Test
    void bothServersInterpretEachValueTheSame() throws Exception {
        List<Trial> trials = new ArrayList<>();
        for (int i = 0; i < SPELLINGS.size(); i++) {
            String value = SPELLINGS.get(i);
            for (Family family : Family.values()) {
                for (List<Key> keysOfFile : family == Family.PARSER ? singly(keys(family)) : List.of(keys(family))) {
                    String file = family.prefix + i + "-" + keysOfFile.get(0).name() + ".cfg";
                    write(
                            file,
                            keysOfFile.stream()
                                    .map(key -> key.name() + "=" + value)
                                    .toList());
                    keysOfFile.forEach(key -> trials.add(new Trial(file, key, value)));
                }
            }
        }
        Map<String, Map<String, String>> apacheByFile = ApacheSettingsMain.run(directory);
        List<String> differing = new ArrayList<>();
        for (Trial trial : trials) {
            String key = trial.key().name();
            Map<String, String> values = apacheByFile.get(trial.file());
            String apache =
                    values.containsKey(ApacheSettings.REFUSED) ? ApacheSettings.REFUSED : values.getOrDefault(key, "?");
            String zookit = new ZookitSettings(directory.resolve(trial.file())).value(key);
            boolean acceptable = zookit.equals(apache)
                    || UNREACHABLE.contains(key)
                    || SettingDeviation.allow(trial.key(), trial.value().strip(), zookit, apache);
            if (!acceptable) {
                differing.add(key + "=" + trial.value() + ": Zookit " + zookit + ", Apache " + apache);
            }
        }
        assertEquals("", String.join("\n", differing));
    }

    private static List<List<Key>> singly(List<Key> keys) {
        return keys.stream().map(List::of).toList();
    }

    private void write(String name, List<String> lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "dataDir=" + directory.resolve("data"),
                "enforce.auth.schemes=digest",
                "authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"));
        if (lines.stream().noneMatch(line -> line.startsWith("clientPort="))) {
            all.add("clientPort=2181");
        }
        all.addAll(lines);
        Files.write(directory.resolve(name), all);
    }
}
