package io.zookit.memberstatus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProbeSocketTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "Other systems discard the received bytes on a reset")
    void readsTheAlertOfAServerThatClosedBeforeTheWrite() throws IOException {
        byte[] alert = {21, 3, 3, 0, 2, 2, 116};
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket probe = new ProbeSocket()) {
            probe.connect(listener.getLocalSocketAddress());
            try (Socket server = listener.accept()) {
                server.getOutputStream().write(alert);
            }

            // This exceeds the socket's buffer, so the write lasts until the reset arrives.
            probe.getOutputStream().write(new byte[32 << 20]);

            assertArrayEquals(alert, probe.getInputStream().readAllBytes());
        }
    }
}
