package io.zookit.differential;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the slices of one {@link Mode}. The servers are replaced periodically, because Zookit keeps its whole log in
 * memory here. A slice that was stalled ({@link SliceStallDetector}) is repeated, whatever its result.
 */
final class DifferentialSuite implements AutoCloseable {
    private static final int SLICES_PER_PAIR = 25;
    private static final int DIFFERENCES_MAX = 5;
    private static final int REPLAYS_OF_A_SLICE_MAX = 5;

    private final Mode mode;
    private final SliceStallDetector standstill = new SliceStallDetector();
    private final PauseDetector heartbeat = new PauseDetector(standstill::beat);
    private final List<Differing> differing = new ArrayList<>();
    private final Map<Deviation, Integer> deviations = new EnumMap<>(Deviation.class);
    private @Nullable ServerPair servers;
    private @Nullable DifferentialRun differential;
    private int slicesOfPair;
    private int slices;
    private int replays;

    /**
     * A slice in which the responses differ.
     *
     * @param steps the steps up to the one that differed
     */
    record Differing(long seed, List<Step> steps, String what) {}

    DifferentialSuite(Mode mode) {
        this.mode = mode;
    }

    /**
     * Runs slices until all are done or too many have differed.
     *
     * @param firstSeed the seed of the first slice, from which the other seeds are derived
     */
    void play(long firstSeed, int slicesWanted) throws IOException, InterruptedException {
        SplittableRandom seeds = new SplittableRandom(firstSeed);
        while (slices < slicesWanted && differing.size() < DIFFERENCES_MAX) {
            slice(slices == 0 ? firstSeed : seeds.nextLong());
            slices++;
        }
    }

    private void slice(long seed) throws IOException, InterruptedException {
        List<Step> steps = mode.steps(seed);
        for (int trial = 0; trial <= REPLAYS_OF_A_SLICE_MAX; trial++) {
            standstill.begin(System.nanoTime());
            Differing outcome = null;
            RuntimeException failure = null;
            try {
                outcome = outcome(seed, steps);
            } catch (RuntimeException anywhere) {
                failure = anywhere;
            }
            if (!standstill.happened(System.nanoTime())) {
                if (failure != null) {
                    throw failure;
                } else if (outcome != null) {
                    differing.add(outcome);
                    endPair();
                }
                return;
            }
            replays++;
            endPair();
        }
        throw new IOException("the machine stands still too often to compare anything: " + report());
    }

    /** Runs a slice, and returns {@code null} if there is no difference. */
    private @Nullable Differing outcome(long seed, List<Step> steps) throws IOException, InterruptedException {
        SliceRun run = null;
        try {
            run = new SliceRun(differential());
            run.run(steps);
            return null;
        } catch (Difference difference) {
            int played = run == null ? 0 : run.played();
            List<Step> upToHere = List.copyOf(steps.subList(0, Math.min(steps.size(), played + 1)));
            String what = "seed %d, step %d of %d: %s".formatted(seed, played, steps.size(), difference.getMessage());
            return new Differing(seed, upToHere, what);
        }
    }

    private DifferentialRun differential() throws IOException, InterruptedException, Difference {
        if (slicesOfPair == SLICES_PER_PAIR) {
            endPair();
        }
        if (servers == null) {
            servers = ServerPair.start(mode.extendedTypes);
        }
        if (differential == null) {
            differential = new DifferentialRun(servers, StepGenerator.CLIENTS);
            slicesOfPair = 0;
        }
        slicesOfPair++;
        return differential;
    }

    private void endPair() throws IOException {
        if (differential != null) {
            differential.deviations().forEach((deviation, times) -> deviations.merge(deviation, times, Integer::sum));
            differential.close();
            differential = null;
        }
        if (servers != null) {
            servers.close();
            servers = null;
        }
    }

    /** The slices that differ. */
    List<Differing> differing() {
        return differing;
    }

    /** Returns a one-line summary of the run. */
    String report() {
        Map<String, Integer> named = new TreeMap<>();
        deviations.forEach((deviation, times) -> named.put(deviation.id(), times));
        return "%s: %,d requests in %d slices, %d of them different, %d played again after a standstill, deviations %s"
                .formatted(mode, (long) slices * Mode.SLICE_REQUESTS, slices, differing.size(), replays, named);
    }

    @Override
    public void close() throws IOException {
        try {
            endPair();
        } finally {
            heartbeat.close();
        }
    }
}
