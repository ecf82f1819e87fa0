package io.zookit.simulator.mutant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Removes each safeguard of identity tickets, and verifies that {@link TicketRules} detects exactly that. */
@Tag("slow")
class TicketMutantsTest {
    @Test
    void theProductionCodeViolatesNoRule() {
        assertEquals(List.of(), new TicketRules().get());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "bound to the session | fields.readLong() != sessionId | fields.readLong() == 0",
                "needs the same secret | MessageDigest.isEqual(expected, signature) | true",
                "needs a secret | secret.sign(ticket.toByteArray()) | secret.sign(ticket.toByteArray()).or(() -> Optional.of(new byte[32]))",
                "extends no expiry | authInfo::isPermanent | id -> true",
                "short-lived | > LIFETIME_MILLIS | < 0"
            })
    void eachMutantViolatesItsRule(String rule, String from, String to) {
        EditedServer edited = new EditedServer(
                getClass().getClassLoader(), List.of(new Edit("session-moves", "IdentityTickets", from, to)));
        Supplier<List<String>> rules = edited.make(TicketRules.class);
        assertEquals(List.of(rule), rules.get());
    }
}
