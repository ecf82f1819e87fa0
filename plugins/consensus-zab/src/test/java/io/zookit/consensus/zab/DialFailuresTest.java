package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.consensus.zab.Sockets.Target;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DialFailuresTest {
    private final List<String> warnings = new ArrayList<>();
    private long nowMillis;
    private final DialFailures failures = new DialFailures("quorum", () -> nowMillis, warnings::add);

    @Test
    void aLastingFailureIsReportedOnceAMinuteWithItsAddressAndError() {
        failFor(DialFailures.FIRST_MILLIS);
        failures.succeeded(2);
        failFor(DialFailures.FIRST_MILLIS);
        assertEquals(List.of(), warnings);
        failFor(2 * DialFailures.REPEAT_MILLIS);
        assertEquals(2, warnings.size());
        assertTrue(warnings.get(0).contains("quorum port of server 2 at zk2:2888: java.net.ConnectException: refused"));
    }

    private void failFor(long millis) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += 1_000) {
            failures.failed(2, List.of(new Target("zk2", 2888)), new ConnectException("refused"));
        }
    }
}
