package io.zookit.simulator.mutant;

import static io.zookit.simulator.admission.AdmissionRules.ADMITTED_STAYS;
import static io.zookit.simulator.admission.AdmissionRules.EVIDENCE;
import static io.zookit.simulator.admission.AdmissionRules.OPERABLE;
import static io.zookit.simulator.admission.AdmissionRules.SLOW_SENDER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.zookit.simulator.admission.AdmissionRules;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the {@link AdmissionRules}, and that each of them detects its mutants. {@code -Dzookit.admission.seeds} runs more seeds. */
@Tag("full")
class AdmissionMutantsTest {
    private static final int MUTANT_SEEDS_MAX = 50;

    @Test
    void theProductionCodeViolatesNoRule() {
        for (long seed = 1; seed <= Integer.getInteger("zookit.admission.seeds", 10); seed++) {
            assertEquals("", new AdmissionRules().apply(seed), "seed " + seed);
        }
    }

    static List<Arguments> mutants() {
        return List.of(
                arguments(ADMITTED_STAYS, new Edit("pipeline", "PoolDemand", "memory.clientDemandBytes()", "0")),
                arguments(
                        OPERABLE,
                        new Edit("operation", "DataLimit", "znodeReserve.usedAt(level)", "level - budget.bytes")),
                arguments(OPERABLE, new Edit("operation", "DataLimit", "sessions - sessionsAtLimit", "sessions")),
                arguments(EVIDENCE, new Edit("pipeline", "SlowClients", "activity.completedBytes != ", "-1 != ")),
                arguments(
                        SLOW_SENDER,
                        new Edit("pipeline", "ArrivingFrames", "RELEASE_CHECKS = 2;", "RELEASE_CHECKS = 1_000;")));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mutants")
    void eachMutantViolatesItsRule(String rule, Edit edit) {
        LongFunction<String> rules =
                new EditedServer(getClass().getClassLoader(), List.of(edit)).make(AdmissionRules.class);

        assertTrue(LongStream.rangeClosed(1, MUTANT_SEEDS_MAX).mapToObj(rules).anyMatch(rule::equals));
    }
}
