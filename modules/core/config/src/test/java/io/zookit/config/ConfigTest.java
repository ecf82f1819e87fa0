package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigTest {
    private static final String BASE = "dataDir=/data\nclientPort=2181\n";

    private static Config parse(String text) {
        return Config.parse("zoo.cfg", text, Map.of());
    }

    private static List<Problem> problems(String lines) {
        return parse(BASE + lines).problems();
    }

    private static int errorCount(List<Problem> problems) {
        return Problem.errorsOf(problems).size();
    }

    private static Problem.Severity severityOf(String unusedKey) {
        return unusedKeys(unusedKey).get(0).severity();
    }

    private static void assertOnlyError(String message, List<Problem> actual) {
        assertEquals(List.of(Problem.error(message)), actual);
    }

    private static void assertOnlyWarning(String message, List<Problem> actual) {
        assertEquals(List.of(Problem.warning(message)), actual);
    }

    private static List<Problem> unusedKeys(String lines) {
        return parse(BASE + lines).unusedKeys(Set.of());
    }

    @Test
    void theSampleFileOfApacheZooKeeperIsValid() {
        Config config = parse("tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/tmp/zookeeper\nclientPort=2181\n");
        assertEquals(List.of(), config.problems());
        assertEquals(List.of(), config.unusedKeys(Set.of()));
        assertEquals(Path.of("/tmp/zookeeper"), config.dataDir());
        assertEquals(config.dataDir(), config.dataLogDir());
        assertEquals(OptionalInt.of(2181), config.clientPort());
        assertEquals(Mode.STANDALONE, config.mode());
        assertEquals(4000, config.minSessionTimeoutMillis());
        assertEquals(40_000, config.maxSessionTimeoutMillis());
    }

    @Test
    void defaultsAreThoseOfApacheZooKeeper() {
        Config config = parse(BASE);
        assertEquals(3000, config.tickTimeMillis());
        assertEquals(6000, config.minSessionTimeoutMillis());
        assertEquals(60_000, config.maxSessionTimeoutMillis());
        assertEquals(60, config.maxClientCnxns());
        assertEquals(0, config.maxCnxns());
        assertEquals(1000, config.globalOutstandingLimit());
        assertEquals(100_000, config.snapCount());
        assertEquals(3, config.autopurgeSnapRetainCount());
        assertEquals(0, config.autopurgePurgeIntervalHours());
        assertEquals(1_048_575, config.juteMaxBufferBytes());
        assertEquals(-1, config.clientPortListenBacklog());
        assertEquals(Optional.empty(), config.clientPortAddress());
        assertTrue(config.fourLetterWordAllowed("srvr"));
        assertFalse(config.fourLetterWordAllowed("ruok"));
        assertFalse(config.skipAcl());
        assertFalse(config.extendedTypesEnabled());
        assertTrue(config.digestEnabled());
        assertTrue(config.dataDirAutocreate());
        assertTrue(config.standaloneEnabled());
    }

    @Test
    void valuesAreParsedByType() {
        Config config = parse(BASE
                + "skipACL=yes\njute.maxbuffer=0x9fffff\nsnapCount=0\nautopurge.snapRetainCount=1\n"
                + "4lw.commands.whitelist=ruok, mntr\nminSessionTimeout=-1\nmaxSessionTimeout=90000\ntickTime=0010\n");
        assertTrue(config.skipAcl());
        assertEquals(0x9fffff, config.juteMaxBufferBytes());
        assertEquals(2, config.snapCount());
        assertEquals(3, config.autopurgeSnapRetainCount());
        assertTrue(config.fourLetterWordAllowed("mntr"));
        assertTrue(config.fourLetterWordAllowed("srvr"));
        assertFalse(config.fourLetterWordAllowed("stat"));
        assertEquals(20, config.minSessionTimeoutMillis());
        assertEquals(90_000, config.maxSessionTimeoutMillis());
        assertEquals(
                List.of(
                        Problem.warning("zoo.cfg:5 snapCount=0: is too low; 2 is used."),
                        Problem.warning("zoo.cfg:6 autopurge.snapRetainCount=1: is too low; 3 is used."),
                        Problem.warning(
                                "zoo.cfg:3 skipACL=yes: NO ACL IS CHECKED. Every client that can connect may read, change and delete"
                                        + " every znode. Remove the line unless this is intended."),
                        new Problem(
                                Problem.Severity.NOTE,
                                "zoo.cfg:4 jute.maxbuffer=0x9fffff: takes effect in Zookit; Apache ZooKeeper accepts it only as"
                                        + " -Djute.maxbuffer=...")),
                config.problems());
    }

    @Test
    void decimalsAreParsedAndRangeChecked() {
        Config config = parse(BASE + "connection_throttle_drop_increase=5e-1\nconnection_throttle_decrease_ratio=1\n");
        assertEquals(0.5, config.decimal("connection_throttle_drop_increase"));
        assertEquals(0.002, config.decimal("connection_throttle_drop_decrease"));
        assertEquals(1, config.decimal("connection_throttle_decrease_ratio"));
        for (String wrong : List.of("1.1", "-0.1", "NaN", "a tenth", "")) {
            Config refused = parse(BASE + "connection_throttle_drop_increase=" + wrong + "\n");
            assertTrue(
                    refused.problems().toString().contains("expected a number from 0 to 1."),
                    refused.problems()::toString);
        }
    }

    @Test
    void anAsteriskAllowsAllFourLetterCommands() {
        assertTrue(parse(BASE + "4lw.commands.whitelist=*").fourLetterWordAllowed("stmk"));
    }

    @Test
    void readOnlyModeEnablesIsro() {
        assertFalse(parse(BASE).fourLetterWordAllowed("isro"));
        assertTrue(parse(BASE + "readonlymode.enabled=true").fourLetterWordAllowed("isro"));
    }

    @Test
    void allInvalidValuesAreReportedTogetherWithTheirLocation() {
        Config config = parse(
                "dataDir=/data\nclientPort=70000\ntickTime=fast\nreconfigEnabled=maybe\nconnection_throttle_fill_time=0\n");
        assertEquals(
                List.of(
                        "zoo.cfg:2 clientPort=70000: expected a whole number from 0 to 65535.",
                        "zoo.cfg:3 tickTime=fast: expected a whole number, at least 1 (ms).",
                        "zoo.cfg:4 reconfigEnabled=maybe: expected true or false.",
                        "zoo.cfg:5 connection_throttle_fill_time=0: expected a whole number, at least 1 (ms)."),
                Problem.errorsOf(config.problems()));
        assertEquals(3000, config.tickTimeMillis());
    }

    @Test
    void dataDirIsRequiredOnlyForDiskStorage() {
        assertOnlyError(
                "dataDir is not set. Set dataDir=<path> to the directory for the server's data.",
                parse("clientPort=2181").problems());
        assertEquals(List.of(), parse("clientPort=2181\nplugin.storage=memory").problems());
    }

    @Test
    void pathsAreChecked() {
        assertEquals(
                List.of(
                        Problem.warning(
                                "zoo.cfg:1 dataDir=data: is relative to the server's working directory. Use an absolute path, or"
                                        + " ./data if a relative path is intended."),
                        Problem.error("zoo.cfg:2 dataLogDir=/x?y: expected a path.")),
                parse("dataDir=data\ndataLogDir=/x\\u0000y\nclientPort=1").problems());
        assertEquals(List.of(), parse("dataDir=./data\nclientPort=1").problems());
    }

    @Test
    void aServerWithoutPortIsNoticed() {
        assertOnlyWarning(
                "clientPort is not set: the server uses a free port of the loopback address. Add clientPort=2181.",
                parse("dataDir=/data").problems());
        assertOnlyError(
                "zoo.cfg:2 clientPortAddress=::1: has no port. Add clientPort=2181.",
                parse("dataDir=/data\nclientPortAddress=::1").problems());
    }

    @Test
    void theMinimumSessionTimeoutMustNotExceedTheMaximum() {
        assertOnlyError(
                "zoo.cfg:3 minSessionTimeout=90000: the minimum session timeout (90000 ms) must not exceed the"
                        + " maximum (60000 ms). Change minSessionTimeout or maxSessionTimeout; the defaults are 2 and 20 ticks.",
                problems("minSessionTimeout=90000"));
    }

    @Test
    void theLastDuplicateKeyWinsAndBothLinesAreReported() {
        Config config = parse(BASE + "tickTime=1000\n\ntickTime=2000\n");
        assertEquals(2000, config.tickTimeMillis());
        assertOnlyWarning(
                "zoo.cfg:5 tickTime=2000: the same key is set in zoo.cfg:3 to 1000; the last one"
                        + " wins. Remove one.",
                config.problems());
    }

    @Test
    void theFileWinsOverASystemProperty() {
        Config config = Config.parse(
                "zoo.cfg", BASE + "snapCount=500\n", Map.of("zookeeper.snapCount", "7", "zookeeper.maxCnxns", "9"));
        assertEquals(500, config.snapCount());
        assertEquals(9, config.maxCnxns());
        assertEquals(
                "-Dzookeeper.maxCnxns=9", config.entry("maxCnxns").orElseThrow().shown());
        assertOnlyWarning(
                "zoo.cfg:3 snapCount=500: also given as -Dzookeeper.snapCount=7; the file wins. Remove one.",
                config.problems());
    }

    @Test
    void aPropertyWithoutPrefixWinsOverTheFile() {
        Config config = Config.parse("zoo.cfg", BASE + "jute.maxbuffer=2000\n", Map.of("jute.maxbuffer", "3000"));
        assertEquals(3000, config.juteMaxBufferBytes());
        assertOnlyWarning(
                "zoo.cfg:3 jute.maxbuffer=2000: also given as -Djute.maxbuffer=3000; the system"
                        + " property wins. Remove one.",
                config.problems());
    }

    @Test
    void aFileOnlyKeyHasNoEffectAsASystemProperty() {
        Config config = Config.parse("zoo.cfg", BASE, Map.of("zookeeper.tickTime", "5", "java.version", "17"));
        assertEquals(3000, config.tickTimeMillis());
        assertOnlyWarning(
                "-Dzookeeper.tickTime=5: has no effect as a system property. Set tickTime in the configuration file.",
                config.problems());
    }

    @Test
    void unknownKeysAreNamedWithTheNearestKnownOne() {
        assertEquals(
                List.of(
                        Problem.warning("zoo.cfg:3 tickTme=***: unknown key, ignored. Did you mean tickTime?"),
                        Problem.warning("zoo.cfg:4 datadir=***: unknown key, ignored. Did you mean dataDir?"),
                        Problem.warning("zoo.cfg:5 colour=***: unknown key, ignored."),
                        Problem.warning(
                                "zoo.cfg:6 zookeeper.snapCount=5: unknown key, ignored. Here it is written snapCount.")),
                unusedKeys("tickTme=2000\ndatadir=/x\ncolour=red\nzookeeper.snapCount=5\n"));
    }

    @Test
    void strictModeMakesUnknownKeysErrors() {
        assertEquals(
                List.of(
                        Problem.error("zoo.cfg:4 tickTme=***: unknown key. Did you mean tickTime?"),
                        Problem.error("zoo.cfg:5 colour=***: unknown key. Remove it, or set config.strict=false.")),
                unusedKeys("config.strict=true\ntickTme=1\ncolour=red\n"));
    }

    @Test
    void unknownSystemPropertiesAreNamedToo() {
        Map<String, String> properties = Map.of(
                "zookeeper.snapcount", "1", "zookeeper.log.dir", "/l", "zookeeper.request.timeout", "3", "other", "x");
        Config config = Config.parse("zoo.cfg", BASE, properties);
        assertOnlyWarning(
                "-Dzookeeper.snapcount=***: unknown key, ignored. Did you mean snapCount?",
                config.unusedKeys(Set.of()));
    }

    @Test
    void ignoredKeysReportTheReason() {
        assertEquals(
                List.of(
                        Problem.note(
                                new ConfigEntry("nio.numWorkerThreads", "16", new Origin.FileLine("zoo.cfg", 3)),
                                "accepted, has no effect here, because the transport plugin manages its own threads and buffers."),
                        Problem.note(
                                new ConfigEntry("forceSync", "no", new Origin.FileLine("zoo.cfg", 4)),
                                "has no effect here, because no chosen plugin has this setting.")),
                unusedKeys("nio.numWorkerThreads=16\nforceSync=no\n"));
    }

    @Test
    void ignoredKeysThatAffectAvailabilityOrDataAreWarnings() {
        Problem oracle = unusedKeys("oraclePath=/run/oracle\n").get(0);
        assertEquals(Problem.Severity.WARNING, oracle.severity());
        assertTrue(oracle.message().contains("stops serving when either member fails"), oracle::message);
        assertEquals(Problem.Severity.WARNING, severityOf("emulate353TTLNodes=true\n"));
        assertEquals(Problem.Severity.NOTE, severityOf("emulate353TTLNodes=false\n"));
    }

    @Test
    void pluginAliasIsNotReportedAsUnused() {
        Config config = parse(BASE + "forceSync=no\nnio.numWorkerThreads=16\nmyOwnKey=1\n");
        assertEquals(List.of(), config.unusedKeys(Set.of("forceSync", "nio.numWorkerThreads", "myOwnKey")));
    }

    @Test
    void secretsAreNotShown() {
        assertEquals(
                "zoo.cfg:3 ssl.keyStore.password=***: has no effect here, because no chosen plugin has this setting.",
                unusedKeys("ssl.keyStore.password=hunter2").get(0).message());
        ConfigEntry digest =
                new ConfigEntry("DigestAuthenticationProvider.superDigest", "super:abc", new Origin.Application());
        assertEquals("DigestAuthenticationProvider.superDigest=***", digest.shown());
        ConfigEntry user = new ConfigEntry("management.console.users", "ann:secret", new Origin.Application());
        assertEquals("management.console.users=***", user.shown());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl.keyStore.pasword",
                "ssl.keystore.paswrod",
                "zookeeper.ssl.trustStore.pasword",
                "DigestAuthenticationProvider.superDigset",
                "my.access.tokens",
                "myPassword",
                "metricsSecret"
            })
    void aSecretIsNotShownBecauseItsKeyIsMisspeltOrUnknown(String key) {
        String message = unusedKeys(key + "=hunter2").get(0).message();
        assertTrue(message.startsWith("zoo.cfg:3 " + key + "=***: unknown key"), message);
        assertEquals(key + "=***", new ConfigEntry(key, "hunter2", new Origin.Application()).shown());
    }

    @Test
    void authenticationThatIsEnforcedNamesASchemeForIt() {
        assertOnlyError(
                "zoo.cfg:3 enforce.auth.enabled=true: requires an authentication scheme. Add enforce.auth.schemes=<scheme>,...",
                problems("enforce.auth.enabled=true\n"));
    }

    @Test
    void theOnlyRequiredSchemeMustNotBeDisabled() {
        String digest = "enforce.auth.enabled=true\nenforce.auth.schemes=digest\nDigestAuthenticationProvider.enabled=";
        assertEquals(List.of(), Problem.errorsOf(problems(digest + "true\n")));
        assertEquals(1, errorCount(problems(digest + "false\n")));
        assertEquals(List.of(), Problem.errorsOf(problems(digest + "false\nenforce.auth.schemes=digest,sasl\n")));
    }

    @Test
    void aPortForTlsMayBeTheOnlyOne() {
        Config tlsOnly = Config.parse("zoo.cfg", "dataDir=/data\nsecureClientPort=2281\n", Map.of());
        assertEquals(List.of(), tlsOnly.problems());
        assertEquals(OptionalInt.of(2281), tlsOnly.secureClientPort());
        assertEquals(OptionalInt.empty(), tlsOnly.clientPort());
        assertEquals(OptionalInt.empty(), parse(BASE).secureClientPort());
        Config embedded = Config.builder()
                .dataDir(Path.of("/data"))
                .set("secureClientPort", 2281)
                .build();
        assertEquals(OptionalInt.empty(), embedded.clientPort());

        assertOnlyError(
                "zoo.cfg:3 secureClientPortAddress=::1: has no port. Add secureClientPort=2281.",
                problems("secureClientPortAddress=::1\n"));
        int port = parse(BASE).clientPort().orElseThrow();
        assertTrue(
                problems("secureClientPort=" + port + "\n").get(0).message().contains("client.portUnification=true"));
    }

    @Test
    void theRequiredSchemesAreAList() {
        assertEquals(Set.of(), parse("enforce.auth.schemes=digest\n").requiredAuthSchemes());
        assertEquals(
                Set.of("digest", "x509"),
                parse("enforce.auth.enabled=true\nenforce.auth.schemes=digest, x509,\n")
                        .requiredAuthSchemes());
        assertEquals(
                Set.of("sasl"),
                parse("sessionRequireClientSASLAuth=true\nenforce.auth.enabled=true\nenforce.auth.schemes=digest\n")
                        .requiredAuthSchemes());
    }

    @Test
    void pluginKeysAreLeftToPluginValidation() {
        assertEquals(List.of(), unusedKeys("storage.mapdb.mmmap=1\nplugin.storge=x\n"));
        assertOnlyWarning(
                "zoo.cfg:3 config.strikt=***: unknown key, ignored. Did you mean config.strict?",
                unusedKeys("config.strikt=1"));
    }

    @Test
    void pluginSettingsKeepTheirOrigin() {
        assertEquals(
                List.of(new ConfigEntry("storage.mapdb.mmap", "ye", new Origin.FileLine("zoo.cfg", 3))),
                parse(BASE + "storage.mapdb.mmap=ye\nstorage.memory.x=1").pluginSettings("storage", "mapdb"));
    }

    @Test
    void argumentsCanReplaceTheConfigurationFile() {
        Config config = Config.read(List.of("2181", "/data", "500", "7"), Map.of());
        assertEquals(List.of(), config.problems());
        assertEquals(OptionalInt.of(2181), config.clientPort());
        assertEquals(Path.of("/data"), config.dataDir());
        assertEquals(500, config.tickTimeMillis());
        assertEquals(7, config.maxClientCnxns());
        assertEquals(
                List.of("argument 1 clientPort=http: expected a whole number from 0 to 65535."),
                Problem.errorsOf(Config.read(List.of("http", "/data"), Map.of()).problems()));
        assertOnlyError(
                "expected <zoo.cfg> or <port> <dataDir> [tickTime] [maxClientCnxns], got 0 arguments.",
                Config.read(List.of(), Map.of()).problems());
    }

    @Test
    void aFileIsReadFromDisk(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("my.cfg"), BASE + "tickTime=x\n");
        Config config = Config.read(List.of(file.toString()), Map.of());
        assertOnlyError("my.cfg:3 tickTime=x: expected a whole number, at least 1 (ms).", config.problems());
        // An operator needs the path to change the file.
        assertEquals(
                file.toAbsolutePath().toString(), config.text("config.file").orElseThrow());
    }

    @Test
    void quorumLinkKeysCountAsUsedIfTheConsensusDeclaresThem() {
        Config config = parse(
                "dataDir=/data\nclientPort=1\ncnxTimeout=1\nquorumListenOnAllIPs=true\nelectionPortBindRetry=5\n");
        assertEquals(
                List.of(), config.unusedKeys(Set.of("cnxTimeout", "quorumListenOnAllIPs", "electionPortBindRetry")));
        assertEquals(3, config.unusedKeys(Set.of()).size());
    }

    @Test
    void aMissingFileIsTheOnlyError(@TempDir Path directory) {
        Path file = directory.resolve("none.cfg");
        assertOnlyError(
                file + ": there is no such file. Check the path.",
                Config.read(List.of(file.toString()), Map.of()).problems());
        assertOnlyError(
                directory + ": cannot be read, because it is a directory.",
                Config.read(List.of(directory.toString()), Map.of()).problems());
    }

    @Test
    void anEmbeddedServerTakesAnyPort() {
        Config config =
                Config.builder().dataDir(Path.of("/data")).set("tickTime", 50).build();
        assertEquals(List.of(), config.problems());
        assertEquals(List.of(), config.unusedKeys(Set.of()));
        assertEquals(OptionalInt.of(0), config.clientPort());
        assertEquals(50, config.tickTimeMillis());
        assertOnlyError(
                "tickTime=x: expected a whole number, at least 1 (ms).",
                Config.of(Map.of("dataDir", "/data", "tickTime", "x")).problems());
    }

    @Test
    void twoConfigurationsAreIndependent() {
        assertEquals(1, Config.of(Map.of("dataDir", "/a", "tickTime", "1")).tickTimeMillis());
        assertEquals(3000, Config.of(Map.of("dataDir", "/a")).tickTimeMillis());
    }

    @Test
    void anUnknownKeyForAStoreIsAnErrorOnlyWithTls() {
        for (String key :
                List.of("ssl.server.truststore.location", "ssl.clients.keyStore.location", "ssl.trust_store")) {
            for (String tls : List.of(
                    "secureClientPort=2281",
                    "client.portUnification=true",
                    "sslQuorum=true",
                    "admin.forceHttps=true",
                    "metricsProvider.httpsPort=7001")) {
                assertEquals(1, errorCount(unusedKeys(key + "=/ca.pem\n" + tls)), tls);
            }
            assertEquals(Problem.Severity.WARNING, severityOf(key + "=/ca.pem\nsslQuorum=false"));
        }
        assertEquals(
                List.of(),
                Problem.errorsOf(
                        parse(BASE + "ssl.server.trustStore.location=/ca.pem\n").unusedKeys(Set.of())));
    }

    @Test
    void serverIdsWithTheSameLowestByteCauseAWarning() {
        String lines = BASE + "initLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\nserver.%d=c:1:2\n";

        assertTrue(parse(lines.formatted(257))
                .problems()
                .toString()
                .contains("the ids 1 and 257 have the same lowest byte"));
        assertFalse(parse(lines.formatted(259)).problems().toString().contains("lowest byte"));
    }

    @Test
    void aKeyWhoseOmissionWouldDeleteZnodesIsAnError() {
        assertEquals(1, errorCount(unusedKeys("extendedTypesEnabled=true\nemulate353TTLNodes=true")));
    }
}
