package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.DurablePosition;
import io.zookit.wire.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class DurablePositionTest {
    private final ValueStore stored = new EmptyStorage("here", Map.of());

    private void put(String name, String text) {
        stored.put(name, text.getBytes(UTF_8));
    }

    private long durableZxid() {
        return StoredValues.read(stored, "here").durableZxid();
    }

    @Test
    void format1IsRead() {
        assertEquals(
                new DurablePosition(Zxid.of(3, 10), 4, true, List.of(Zxid.of(1, 2))),
                DurablePosition.parse("1 30000000a 4 1 100000002"));
        assertEquals(DurablePosition.UNKNOWN, DurablePosition.parse("2 30000000a 4 1"));
    }

    @Test
    void thousandsOfEpochsKeepTheNewestEnds() {
        DurablePosition position = DurablePosition.UNKNOWN;
        for (int epoch = 1; epoch <= 5_000; epoch++) {
            position = position.withEpochEnd(Zxid.of(epoch, 7));
        }

        assertEquals(position, DurablePosition.parse(position.text()));
        assertEquals(Zxid.of(5_000, 7), position.epochEnds().get(63));
    }

    @Test
    void positionsAreEqualExactlyIfTheirStoredFormsAre() {
        List<String> texts = List.of("1 9 2 0 5", "1 a 2 0 5", "1 9 3 0 5", "1 9 2 1 5", "1 9 2 0 6", "1 9 2 0");
        for (String one : texts) {
            for (String other : texts) {
                assertEquals(
                        one.equals(other),
                        DurablePosition.parse(one).equals(DurablePosition.parse(other)),
                        one + " and " + other);
            }
        }
    }

    @Test
    void truncationLowersTheStoredPosition() {
        PositionRecorder recorder = new PositionRecorder(
                new CachedValues(stored, Set.of(), origin -> {}, failure -> {}), new AtomicBoolean());
        recorder.reached(9);
        recorder.save();
        assertEquals(9, durableZxid());

        recorder.lowerTo(6);
        assertEquals(6, durableZxid());
    }

    @Test
    void onlyTheCommitFloorAppliesAfterAnEarlierBuildHasAcceptedAnEpoch() {
        put(StoredValue.POSITION.key(), "1 100000009 1 0");
        put(StoredValue.COMMITTED.key(), "100000005 0");
        put(StoredValue.ACCEPTED_EPOCH.key(), "1");
        assertEquals(Zxid.of(1, 9), durableZxid());

        put(StoredValue.ACCEPTED_EPOCH.key(), "2");
        assertEquals(Zxid.of(1, 5), durableZxid());
    }
}
