package io.zookit.assembly.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.GatewayProcess;
import io.zookit.assembly.fixture.Running;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The startup notification for which the gateway's systemd unit waits. */
@Tag("premerge")
class GatewayUnitIT {
    @TempDir
    Path directory = Path.of("");

    /** Starts a gateway with a {@code systemd-notify} that prints its arguments if the port is open, and then fails. */
    private Running launch(int port) throws IOException {
        Path program = Files.writeString(directory.resolve("systemd-notify"), """
                #!/usr/bin/env bash
                echo "notifying"
                : < /dev/tcp/127.0.0.1/%d && echo "sent $* to $NOTIFY_SOCKET"
                exit 3
                """.formatted(port));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return GatewayProcess.launch(
                directory,
                Map.of("NOTIFY_SOCKET", "notify.sock", "PATH", directory + ":" + System.getenv("PATH")),
                List.of("--servers=127.0.0.1:" + Ports.free(), "--port=" + port));
    }

    @Test
    void notifiesOnceThePortIsOpen() throws Exception {
        assertTrue(Files.readAllLines(Distribution.built().directory().resolve("deploy/zookit-gateway.service"))
                .containsAll(List.of("Type=notify", "NotifyAccess=all")));
        int port = Ports.free();
        try (Running gateway = launch(port)) {
            gateway.awaitLine("sent --ready to notify.sock");
            gateway.awaitLine("Cannot notify systemd of the startup: systemd-notify exited with 3");
            assertEquals("imok", FourLetterWords.send(port, "ruok"));
        }
    }

    @Test
    void doesNotNotifyIfThePortIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress());
                Running gateway = launch(taken.getLocalPort())) {
            assertEquals(1, gateway.exitCode(), gateway::text);
            assertFalse(gateway.text().contains("notifying"), gateway::text);
        }
    }
}
