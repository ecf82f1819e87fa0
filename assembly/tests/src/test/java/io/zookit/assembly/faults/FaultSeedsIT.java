package io.zookit.assembly.faults;

import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs generated schedules of the fault suite: a fixed mixed one, and {@code zookit.faults.freshSeeds} new ones. {@code ViaGatewayIT} runs another. */
@Timeout(900)
@Tag("premerge")
class FaultSeedsIT {
    static LongStream seeds() {
        long fresh = ThreadLocalRandom.current().nextLong(1_000_000_000);
        return LongStream.concat(
                LongStream.of(15), LongStream.range(fresh, fresh + Integer.getInteger("zookit.faults.freshSeeds", 0)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void theScheduleViolatesNoGuarantee(long seed) throws Exception {
        FaultSuite.runSeed(seed);
    }
}
