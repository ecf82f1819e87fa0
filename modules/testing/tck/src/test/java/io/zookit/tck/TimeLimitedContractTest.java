package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.MetricsExporterProvider;
import io.zookit.spi.metrics.WatchedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** Verifies that a contract test ends, and names its rule, if an implementation hangs, returns null or throws. */
class TimeLimitedContractTest {
    private static final TimeLimitedContract SHORT_LIMIT = TimeLimitedContract.within(Duration.ofMillis(100));
    private static final TimeLimitedContract LONG_LIMIT = TimeLimitedContract.within(Duration.ofMinutes(1));
    private static final String RULE = "anUnresponsiveServerDoesNotStopTheExporter";
    private static final String VIOLATION_PREFIX =
            "The rule \"an unresponsive server does not stop the exporter\" of MetricsExporterContract is violated: ";
    private static final String REMEDY =
            "\nRemedy: Catch ServerBusyException, and query the WatchedServer again for the next export.";

    /** Exports nothing. */
    private static final class EmptyExporter implements MetricsExporter {
        @Override
        public void start(WatchedServer server) {}

        @Override
        public void close() {}
    }

    /** Supplies the output of an exporter. */
    private interface ExportSource {
        @Nullable
        String next() throws Exception;
    }

    private static MetricsExporterContract contract(ExportSource source) {
        return new MetricsExporterContract() {
            @Override
            protected MetricsExporterProvider provider() {
                return new EmptyExporterProvider();
            }

            @Override
            protected Map<String, String> settings() {
                return Map.of();
            }

            @Override
            @SuppressWarnings("NullAway") // A plugin author may return null by mistake.
            protected String exported(MetricsExporter exporter) throws Exception {
                return source.next();
            }
        };
    }

    private static final class EmptyExporterProvider implements MetricsExporterProvider {
        @Override
        public String id() {
            return "silent";
        }

        @Override
        public MetricsExporter create(io.zookit.spi.PluginContext context) {
            return new EmptyExporter();
        }
    }

    /** Runs one rule of the exporter's contract, as JUnit would, and returns its failure. */
    private static AssertionError failureOf(TimeLimitedContract limit, ExportSource source) {
        return assertThrows(AssertionError.class, () -> runExporterRule(limit, source));
    }

    private static void runExporterRule(TimeLimitedContract limit, ExportSource source) throws Throwable {
        limit.runRule(MetricsExporterContract.class.getDeclaredMethod(RULE), () -> {
            contract(source).anUnresponsiveServerDoesNotStopTheExporter();
            return null;
        });
    }

    @Test
    void hangingTestIsAbandonedAndItsStackTraceReported() {
        CountDownLatch never = new CountDownLatch(1);
        AssertionError failure = failureOf(SHORT_LIMIT, () -> {
            never.await();
            return "";
        });
        String message = String.valueOf(failure.getMessage());
        assertTrue(message.startsWith(VIOLATION_PREFIX + "it did not complete within "), message);
        assertTrue(failure.getCause().getStackTrace().length > 0, "the stack trace of the blocked thread");
    }

    @Test
    void nullReturnValueIsReported() {
        AssertionError failure = failureOf(LONG_LIMIT, () -> null);
        assertTrue(
                String.valueOf(failure.getMessage()).startsWith(VIOLATION_PREFIX + "a result is null. "),
                failure.toString());
    }

    @Test
    void anErrorIsNamedWithItsRule() {
        AssertionError failure = failureOf(LONG_LIMIT, () -> {
            throw new LinkageError("a class is missing");
        });
        assertEquals(
                VIOLATION_PREFIX + "it threw java.lang.LinkageError: a class is missing" + REMEDY,
                failure.getMessage());
    }

    @Test
    void aKnownCauseReplacesTheRemedyOfTheRule() {
        String known = failureOf(LONG_LIMIT, () -> {
                    throw new IllegalStateException(new RuleViolation("lost", "Keep it.", null));
                })
                .toString();
        assertTrue(known.endsWith("\nRemedy: Keep it."), known);
        String undeclared = failureOf(
                        LONG_LIMIT,
                        () -> PluginUnderTest.settings(List.of(), Map.of())
                                .text("port")
                                .orElse(""))
                .toString();
        assertTrue(undeclared.contains("\nRemedy: Declare each setting"), undeclared);
    }

    @Test
    void anAssertionFailureNamesTheRuleAndASkipIsUnchanged() {
        AssertionError thrown = new AssertionError("original message");
        AssertionError failure = failureOf(LONG_LIMIT, () -> {
            throw thrown;
        });
        assertEquals(VIOLATION_PREFIX + "original message" + REMEDY, failure.getMessage());
        assertSame(thrown, failure.getCause());
        TestAbortedException skipped = new TestAbortedException("skipped");
        assertSame(
                skipped,
                assertThrows(
                        TestAbortedException.class,
                        () -> runExporterRule(LONG_LIMIT, () -> {
                            throw skipped;
                        })));
    }

    @Test
    void aLongMessageIsShortenedAndNotRepeatedInACause() {
        AssertionError failure = failureOf(LONG_LIMIT, () -> "x".repeat(65_000));
        assertTrue(
                failure.toString().contains(VIOLATION_PREFIX)
                        && failure.toString().length() < 3_100,
                failure::toString);
        assertNull(failure.getCause());
    }

    @Test
    void aCheckWithoutAMessageIsQuoted() throws Exception {
        ValueStoreContract contract = new ValueStoreContract() {
            @Override
            protected StorageFixture newStorage() {
                return new ByteStorageFixture(
                        () -> new DiskByteStorage(new SimulatedDisk()),
                        Path.of("/data"),
                        Path.of("/log"),
                        new RecentCalls());
            }
        };
        contract.openStorage();
        contract.storage().values().put("acceptedEpoch", new byte[1]);
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> LONG_LIMIT.runRule(ValueStoreContract.class.getDeclaredMethod("anUnwrittenValueIsAbsent"), () -> {
                    contract.anUnwrittenValueIsAbsent();
                    return null;
                }));
        contract.closeStorage();
        assertTrue(
                failure.toString().contains(": assertNull(values().get(\"acceptedEpoch\"));\nRemedy: In get()"),
                failure::toString);
    }

    @Test
    void exporterWithoutExpectedMetricsFails() {
        AssertionError failure = failureOf(LONG_LIMIT, () -> "nothing");
        assertTrue(
                String.valueOf(failure.getMessage())
                        .startsWith(VIOLATION_PREFIX + "first_gauge is not in what was exported"),
                "names the missing metric");
    }

    @Test
    void testsAddedByAPluginAuthorAreNotAffected() throws Throwable {
        Thread[] seen = new Thread[1];
        SHORT_LIMIT.runRule(String.class.getMethod("length"), () -> {
            seen[0] = Thread.currentThread();
            return null;
        });
        assertSame(Thread.currentThread(), seen[0]);
    }
}
