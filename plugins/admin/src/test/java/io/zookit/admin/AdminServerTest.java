package io.zookit.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.SettingException;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.management.ManagementProvider;
import io.zookit.tck.ManagementContract;
import io.zookit.tck.PluginUnderTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdminServerTest extends ManagementContract {
    @Override
    protected ManagementProvider provider() {
        return new AdminProvider();
    }

    @Override
    protected Map<String, String> settings() {
        return Map.of("port", "0");
    }

    @Override
    protected String respond(ManagementPlugin plugin) throws Exception {
        int port = ((AdminServer) plugin).address().getPort();
        HttpURLConnection connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/commands/monitor")
                .toURL()
                .openConnection();
        boolean answered = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream body = answered ? connection.getInputStream() : connection.getErrorStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    protected void requestDataUnauthorized(ManagementPlugin plugin) throws IOException {
        String commands = "http://127.0.0.1:" + ((AdminServer) plugin).address().getPort() + "/commands/";
        for (String command : List.of("snapshot", "restore")) {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(commands + command).toURL().openConnection();
            connection.setRequestMethod(command.equals("restore") ? "POST" : "GET");
            connection.setRequestProperty("Authorization", "digest ann:wrong");
            assertEquals(HttpURLConnection.HTTP_FORBIDDEN, connection.getResponseCode(), command);
            connection.disconnect();
        }
    }

    @Test
    void portInUseIsNotFatal() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ManagementPlugin plugin =
                    PluginUnderTest.create(provider(), Map.of("port", Integer.toString(taken.getLocalPort())));
            plugin.start(AdminPagesTest.SERVER);
            assertNull(((AdminServer) plugin).address());
            plugin.close();
        }
    }

    @Test
    void aPathBeginsWithASlash() {
        assertThrows(SettingException.class, () -> PluginUnderTest.create(provider(), Map.of("path", "commands")));
    }
}
