package io.zookit.pipeline.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.MemoryBudget;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** The combinations of shares that must fit, for random heaps of 128 MiB to 64 GiB with the default limits. */
class MemorySharesTest {
    private static final int SAMPLES = 20_000;

    @Test
    void aPipelinedLoadFitsDuringASnapshot() {
        forAll((usage, shares) ->
                requestPathBytes(shares) + shares.outputBytes() + shares.snapshotBytes() <= shares.freeBytes());
    }

    @Test
    void theLargestResponseFitsBesideAPipelinedLoad() {
        forAll((usage, shares) ->
                requestPathBytes(shares) + shares.outputBesideOneResponseBytes() + shares.oneResponseBytes(false)
                        <= shares.freeBytes());
    }

    @Test
    void theCopiesOfTheLargestFrameFit() {
        forAll((usage, shares) -> MemoryShares.WRITE_COPIES * shares.frameBytes() <= shares.oneRequestBytes());
    }

    @Test
    void theFreeMemoryExistsWhileThePoolIsNotOverfilled() {
        forAll((usage, shares) -> {
            MemoryBudget budget = shares.limits().budget();
            long heldBytes = usage.dataBytes()
                    + usage.residentClientBytes()
                    + usage.inputBytes()
                    + usage.forwardedBytes()
                    + usage.backlogBytes()
                    + usage.pluginBytes();
            return heldBytes > budget.poolBytes()
                    || heldBytes + shares.freeBytes() == budget.poolBytes() + budget.requestReserveBytes();
        });
    }

    @Test
    void theBacklogNeverTakesTheRequestReserve() {
        forAll((usage, shares) -> shares.backlogBytes() == 0
                || usage.dataBytes() + usage.residentClientBytes() + usage.bufferBytes() + shares.backlogBytes()
                        <= shares.limits().budget().poolBytes());
    }

    /** Returns the memory of requests, proposals and cached responses at their limits. */
    private static long requestPathBytes(MemoryShares shares) {
        return shares.requestBytes() + shares.proposalBytes() + shares.cacheBytes();
    }

    private static void forAll(BiPredicate<MemoryUsage, MemoryShares> property) {
        SplittableRandom random = new SplittableRandom(1);
        for (int sample = 0; sample < SAMPLES; sample++) {
            MemoryBudget budget = MemoryBudget.of(random.nextLong(128L << 20, 256L << 20) << random.nextInt(9));
            MemoryLimits limits = new MemoryLimits(budget, budget.requestBytes(), 4_096, budget.outputBytes(), true);
            long[] bytes = random.ints(10, 0, 12)
                    .asLongStream()
                    .map(shift -> random.nextLong(budget.poolBytes()) >> shift)
                    .toArray();
            MemoryUsage usage = new MemoryUsage(
                    bytes[0], bytes[1], bytes[2], bytes[3], bytes[4], bytes[5], bytes[6], bytes[7], bytes[8], bytes[9]);
            MemoryShares shares = MemoryShares.of(limits, usage, random.nextLong(budget.poolBytes()));
            assertTrue(property.test(usage, shares), () -> usage + " " + shares);
        }
    }
}
