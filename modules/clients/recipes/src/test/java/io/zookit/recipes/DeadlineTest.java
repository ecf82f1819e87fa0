package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientEnvironment;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs compute a timeout as the difference of two times, which may be negative. */
class DeadlineTest {
    @Test
    void anyTimeoutYieldsAValidDeadline(@TempDir Path directory) {
        ClientEnvironment clock;
        try (LocalServer server = new LocalServer(directory);
                Client client = Client.connect(ClientOptions.of(server.connectString()))) {
            clock = client.environment();
        }
        for (long seconds : new long[] {Long.MIN_VALUE, -1, 0}) {
            assertTrue(new Deadline(clock, Duration.ofSeconds(seconds)).remainingNanos() <= 0, seconds + " s");
        }
        for (long seconds : new long[] {3_600, Long.MAX_VALUE}) {
            assertTrue(new Deadline(clock, Duration.ofSeconds(seconds)).remainingNanos() > 0, seconds + " s");
        }
    }
}
