package io.zookit.simulator;

import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.MutatedServers;
import io.zookit.simulator.mutant.StorageMutants;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Replays the run that a failure message specifies, and writes its trace to a file. */
@EnabledIfSystemProperty(named = "zookit.sim.seed", matches = "-?\\d+")
class ReplayTest {
    private static final Path TRACE = Path.of("target", "simulation-trace.txt");

    @Test
    void replaysARecordedFailure() throws IOException {
        String name = System.getProperty("zookit.sim.mutant");
        Mutant mutant = name == null ? null : Mutant.valueOf(name);
        long seed = Long.getLong("zookit.sim.seed");
        SimulationOptions all =
                mutant == null ? options(seed) : MutantFeatures.of(mutant).options(seed);
        System.out.println("what happens is written to " + TRACE.toAbsolutePath());
        try (BufferedWriter writer = Files.newBufferedWriter(TRACE)) {
            if (mutant == null) {
                Simulation.run(all, line -> write(writer, line));
            } else if (StorageMutants.has(mutant)) {
                StorageMutants.with(mutant, () -> Simulation.run(all, line -> write(writer, line)));
            } else {
                MutatedServers.replay(mutant, seed, line -> write(writer, line));
            }
        }
    }

    private static SimulationOptions options(long seed) {
        SimulationOptions drawn = SimulationOptions.of(seed, Integer.getInteger("zookit.sim.steps", Seeds.STEPS));
        return drawn.withFaults(property("zookit.sim.faults", Fault.class, drawn.faults()))
                .withFeatures(property("zookit.sim.features", Feature.class, drawn.features()))
                .withClients(Integer.getInteger("zookit.sim.clients", drawn.clients()));
    }

    private static <E extends Enum<E>> Set<E> property(String name, Class<E> type, Set<E> absent) {
        String list = System.getProperty(name);
        if (list == null) {
            return absent;
        }
        Set<E> named = EnumSet.noneOf(type);
        for (String constant : list.split(",")) {
            if (!constant.isEmpty()) {
                named.add(Enum.valueOf(type, constant));
            }
        }
        return named;
    }

    private static void write(BufferedWriter writer, String line) {
        try {
            writer.write(line);
            writer.newLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
