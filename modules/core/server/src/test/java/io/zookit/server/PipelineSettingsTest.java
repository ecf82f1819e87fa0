package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.config.Config;
import io.zookit.pipeline.limits.ConnectionDropPolicy;
import io.zookit.pipeline.limits.ConnectionRate;
import io.zookit.pipeline.limits.Staleness;
import io.zookit.snapshotting.SnapshotPolicy;
import io.zookit.snapshotting.SnapshotPolicy.Pacing;
import io.zookit.snapshotting.SnapshotPolicy.RestartRule;
import io.zookit.spi.MemoryBudget;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PipelineSettingsTest {
    private static Config config(Object... settings) {
        Config.Builder builder = Config.builder().dataDir(Path.of("unused"));
        for (int i = 0; i < settings.length; i += 2) {
            builder.set(settings[i].toString(), settings[i + 1]);
        }
        return builder.build();
    }

    private static ConnectionRate rate(Object... settings) {
        return PipelineSettings.limits(config(settings)).connections();
    }

    private static Staleness staleness(Object... settings) {
        return PipelineSettings.limits(config(settings)).staleness();
    }

    private static int ringSize(long heapMegabytes, Object... settings) {
        return PipelineSettings.requestRingSize(config(settings), MemoryBudget.of(heapMegabytes << 20));
    }

    @Test
    void theHeapBoundsTheRingsButNotBelowTheirDefault() {
        assertEquals(1_024, ringSize(32));
        assertEquals(1_024, ringSize(65_536));
        assertEquals(64, ringSize(32, "globalOutstandingLimit", 64));
        assertEquals(8_192, ringSize(1_024, "globalOutstandingLimit", 5_000));
        assertEquals(2_048, ringSize(128, "globalOutstandingLimit", 1_000_000));
        assertEquals(16_384, ringSize(1_024, "globalOutstandingLimit", Integer.MAX_VALUE));
    }

    @ParameterizedTest
    @CsvSource({
        "mapdb,           true,  BY_GROWTH,       SNAPSHOT_WHEN_SERVING",
        "encrypted+mapdb, true,  BY_GROWTH,       SNAPSHOT_WHEN_SERVING",
        "mapdb,           false, BY_GROWTH,       NONE",
        "files,           true,  BY_TRANSACTIONS, SNAPSHOT_AT_ONCE",
        "files,           false, BY_TRANSACTIONS, NONE",
        "journal,         true,  BY_GROWTH,       BOUND_LOG_FILES"
    })
    void theStorageSelectsTheSnapshotPolicy(String storage, boolean afterRestart, Pacing pacing, RestartRule rule) {
        assertEquals(
                new SnapshotPolicy(pacing, 100_000, 4L << 30, rule),
                PipelineSettings.snapshots(config("plugin.storage", storage, "snapshot.afterRestart", afterRestart)));
    }

    @Test
    void clientsAreHeldForHalfATickUnlessConfigured() {
        assertEquals(
                1_500,
                PipelineSettings.ensemble(config("tickTime", 3_000), Map.of()).leaderWaitMillis());
        assertEquals(
                5_000,
                PipelineSettings.ensemble(config("session.electionHoldMillis", 5_000), Map.of())
                        .leaderWaitMillis());
    }

    @Test
    void defaultsDropNoConnectionsAndUseEqualWeights() {
        ConnectionRate rate = rate("connection_throttle_tokens", 10);
        assertEquals(
                new ConnectionRate(10, 1, 1, 1, 1, new ConnectionDropPolicy(ConnectionDropPolicy.OFF, 0.02, 0.002, 0)),
                rate);
        assertEquals(0, rate().tokensMax());
    }

    @Test
    void withWeightsTokensAreCountedInNewSessions() {
        ConnectionRate rate = rate(
                "connection_throttle_weight_enabled",
                true,
                "connection_throttle_tokens",
                10,
                "connection_throttle_fill_count",
                2,
                "connection_throttle_freeze_time",
                50);
        assertEquals(new ConnectionRate(30, 1, 6, 3, 2, new ConnectionDropPolicy(50, 0.02, 0.002, 0)), rate);
    }

    @Test
    void noKindOfSessionWeighsLessThanALocalOne() {
        ConnectionRate rate = rate(
                "connection_throttle_weight_enabled",
                true,
                "connection_throttle_tokens",
                1_000_000_000,
                "connection_throttle_local_session_weight",
                5);
        assertEquals(5, rate.newSessionTokens());
        assertEquals(5, rate.renewedSessionTokens());
        assertEquals(Integer.MAX_VALUE, rate.tokensMax());
    }

    @Test
    void newSessionUsesTheLocalWeightWhenSessionsAreLocal() {
        Object[] settings = {
            "connection_throttle_weight_enabled",
            true,
            "connection_throttle_tokens",
            10,
            "localSessionsEnabled",
            true,
            "server.1",
            "127.0.0.1:2888:3888",
            "server.2",
            "127.0.0.1:2889:3889"
        };
        assertEquals(
                new ConnectionRate(30, 1, 3, 1, 2, new ConnectionDropPolicy(ConnectionDropPolicy.OFF, 0.02, 0.002, 0)),
                rate(settings));
        assertEquals(3, rate(Arrays.copyOf(settings, 6)).newSessionTokens(), "alone, all know it");
    }

    @Test
    void staleRequestsAreDroppedOnlyWhenRequestsAreThrottled() {
        assertEquals(Staleness.NONE, staleness());
        assertEquals(new Staleness(true, false), staleness("request_throttle_max_requests", 10));
        assertEquals(
                new Staleness(false, true),
                staleness(
                        "request_throttle_max_requests",
                        10,
                        "request_stale_connection_check",
                        false,
                        "request_stale_latency_check",
                        true));
        assertEquals(
                Staleness.NONE, staleness("request_throttle_max_requests", 10, "request_throttle_drop_stale", false));
    }
}
