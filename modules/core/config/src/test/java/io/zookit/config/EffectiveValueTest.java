package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How values are interpreted. The module differential compares each key with Apache ZooKeeper. */
class EffectiveValueTest {
    private static Config parse(String line) {
        return Config.parse("zoo.cfg", "dataDir=/data\nclientPort=2181\n" + line + "\n", Map.of());
    }

    private static String meaning(String key, String value) {
        Config config = parse(key + "=" + value);
        return config.meaning(config.entry(key).orElseThrow());
    }

    private static List<Problem> problems(String line) {
        return parse(line).problems();
    }

    @Test
    void onlyYesSwitchesTheAclsOff() {
        for (String word : List.of("true", "TRUE", "Yes", "YES", "on", "1", "")) {
            assertFalse(parse("skipACL=" + word).skipAcl(), word);
            assertEquals(
                    List.of(Problem.warning("zoo.cfg:3 skipACL=" + word
                            + ": is treated as no, because only yes enables it. Write yes or no.")),
                    problems("skipACL=" + word));
        }
        assertTrue(parse("skipACL= yes ").skipAcl());
        assertEquals(List.of(), problems("skipACL=no"));
    }

    @Test
    void onlyNoStopsTheSyncOfWrites() {
        for (String word : List.of("false", "No", "off", "0")) {
            assertEquals("true", meaning("forceSync", word));
            assertEquals(
                    List.of(Problem.warning("zoo.cfg:3 forceSync=" + word
                            + ": is treated as yes, because only no disables it. Write yes or no.")),
                    problems("forceSync=" + word));
        }
        assertEquals("false", meaning("forceSync", "no"));
        assertTrue(problems("forceSync=no").toString().contains("a machine crash can lose them"));
        assertTrue(parse("leaderServes=false").flag("leaderServes"));
        assertFalse(parse("leaderServes=no").flag("leaderServes"));
    }

    @Test
    void onlyTrueSwitchesAnOrdinaryPropertyOn() {
        assertTrue(parse("extendedTypesEnabled=TRUE").extendedTypesEnabled());
        assertFalse(parse("extendedTypesEnabled=yes").extendedTypesEnabled());
        assertFalse(parse("digest.enabled=on").digestEnabled());
        assertEquals(
                List.of(
                        Problem.warning(
                                "zoo.cfg:3 extendedTypesEnabled=yes: is treated as false, because only true enables it. Write true or false.")),
                problems("extendedTypesEnabled=yes"));
    }

    @Test
    void aSwitchOfTheParserIsTrueOrFalse() {
        assertTrue(parse("reconfigEnabled=True").reconfigEnabled());
        assertEquals(List.of(), problems("reconfigEnabled=True"));
        assertEquals(
                List.of(
                        Problem.warning(
                                "zoo.cfg:3 reconfigEnabled=yes: is treated as true, but not with Apache ZooKeeper. Write true or false.")),
                problems("reconfigEnabled=yes"));
        assertEquals(
                List.of(Problem.error("zoo.cfg:3 reconfigEnabled=1: expected true or false.")),
                problems("reconfigEnabled=1"));
    }

    @Test
    void securitySettingsAcceptAlternativeSpellings() {
        Config config = parse("enforce.auth.enabled=yes\nenforce.auth.schemes=digest");
        assertEquals(Set.of("digest"), config.requiredAuthSchemes());
        assertEquals(1, config.problems().size());
        assertTrue(parse("enforce.auth.enabled=1").problems().get(0).isError());
    }

    @Test
    void nonNumericPropertyIsTreatedAsUnset() {
        assertEquals("65536", meaning("preAllocSize", "64M"));
        assertEquals(
                List.of(
                        Problem.warning(
                                "zoo.cfg:3 preAllocSize=64M: is treated as the default, 65536: expected a whole number, at least 1 (KB).")),
                problems("preAllocSize=64M"));
        assertEquals(1000, parse("globalOutstandingLimit=99999999999").globalOutstandingLimit());
        assertEquals(
                List.of(Problem.error("zoo.cfg:3 tickTime=2s: expected a whole number, at least 1 (ms).")),
                problems("tickTime=2s"));
    }

    @Test
    void propertiesAreReadInTheNotationOfJava() {
        assertEquals(255, parse("snapCount=0xff").snapCount());
        assertEquals(64, parse("snapCount=0100").snapCount());
        assertEquals(
                List.of(
                        Problem.warning(
                                "zoo.cfg:3 snapCount=0100: is treated as 64, because a number with a leading 0 is octal here.")),
                problems("snapCount=0100"));
        assertEquals(100, parse("tickTime=0100").tickTimeMillis());
    }

    @Test
    void outOfRangeLimitsAreNormalized() {
        assertEquals(0, parse("maxClientCnxns=-1").maxClientCnxns());
        assertEquals(0, parse("autopurge.purgeInterval=-1").autopurgePurgeIntervalHours());
        assertEquals(0, parse("maxCnxns=-1").maxCnxns());
        assertEquals(1, parse("globalOutstandingLimit=0").globalOutstandingLimit());
        assertEquals(
                List.of(new Problem(Problem.Severity.NOTE, "zoo.cfg:3 maxClientCnxns=-1: is treated as 0.")),
                problems("maxClientCnxns=-1"));
        assertEquals(104_857_600, parse("largeRequestMaxBytes=0").number("largeRequestMaxBytes"));
    }

    @Test
    void aNonPositiveDurationSelectsTheDefault() {
        for (String none : List.of("0", "-1")) {
            assertEquals("30000", meaning("admin.idleTimeout", none));
            assertEquals("5000", meaning("cnxTimeout", none));
            assertEquals(
                    List.of(Problem.warning("zoo.cfg:3 cnxTimeout=" + none
                            + ": is treated as the default, 5000: expected a whole number, at least 1 (ms).")),
                    problems("cnxTimeout=" + none));
        }
    }

    @Test
    void smallPacketLimitIsAccepted() {
        Config config = Config.parse("zoo.cfg", "dataDir=/data\nclientPort=2181\n", Map.of("jute.maxbuffer", "100"));
        assertEquals(100, config.juteMaxBufferBytes());
        assertEquals(List.of(), config.problems());
    }

    @Test
    void aPurgeIntervalMayHaveAUnit() {
        Map.of("1ms", 1, "30s", 1, "60m", 1, "61M", 2, "12h", 12, "2d", 48, "0s", 0, "-5m", 0, "1.5 h", 2)
                .forEach((text, hours) -> {
                    Config config = parse("autopurge.purgeInterval=" + text);
                    assertEquals(List.of(), Problem.errorsOf(config.problems()), text);
                    assertEquals(hours, config.autopurgePurgeIntervalHours(), text);
                });
        for (String invalid : List.of("m", "1y", "--1h", "9999999999d")) {
            assertEquals(
                    1,
                    Problem.errorsOf(parse("autopurge.purgeInterval=" + invalid).problems())
                            .size(),
                    invalid);
        }
    }
}
