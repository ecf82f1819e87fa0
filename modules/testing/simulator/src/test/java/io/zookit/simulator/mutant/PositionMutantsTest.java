package io.zookit.simulator.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Removes safeguards of the durable position, and verifies that {@link PositionRules} detects each. */
@Tag("slow")
class PositionMutantsTest {
    @Test
    void theProductionCodeViolatesNoRule() {
        assertEquals(List.of(), new PositionRules().get());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "no jump to a new epoch | StateReader | end > previous && end < next | false",
                "a copy stays unconfirmed | PositionRecorder | !saved.unconfirmed() | false"
            })
    void eachMutantViolatesItsRule(String rule, String type, String from, String to) {
        EditedServer edited =
                new EditedServer(getClass().getClassLoader(), List.of(new Edit("integrity", type, from, to)));
        Supplier<List<String>> rules = edited.make(PositionRules.class);
        assertEquals(List.of(rule), rules.get());
    }
}
