package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.kernel.PluginSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupCheckTest {
    private final PluginSource plugins = PluginSource.services(getClass().getClassLoader());

    @TempDir
    Path directory = Path.of("");

    private Config config(String lines) {
        Config.Builder config = Config.builder()
                .dataDir(directory.resolve("data"))
                .set("clientPortAddress", "127.0.0.1")
                .set("preAllocSize", "1024");
        for (String line : lines.split(" ", -1)) {
            String[] parts = line.split("=", 2);
            config.set(parts[0], parts[1].replace("HERE", directory.toString()));
        }
        return config.build();
    }

    private List<String> errors(Config config) {
        return Problem.errorsOf(StartupCheck.onThisMachine(config, plugins).problems());
    }

    @ParameterizedTest
    @CsvSource({
        "dataDir=HERE/apache, plugin.storage=files (default): no such plugin",
        "dataLogDir=HERE/apache, plugin.storage=files (default): no such plugin",
        "dataDir=HERE/file/data, cannot be created",
        "dataDir=HERE/file, cannot be created",
        "datadir.autocreate=false, does not exist",
        "gateway.trusted.1=10.0.0.5, expected one gateway",
        "gateway.trusted.1=ip:gateway.example, expected one gateway",
        "gateway.trusted.1=world:anyone, expected one gateway",
        "session.secretFile=HERE/file, a secret needs at least",
        "session.secretFile=HERE/missing, cannot be read",
        "enforce.auth.enabled=true enforce.auth.schemes=token, no selected plugin provides it"
    })
    void theCheckAndStartupRejectTheSameConfigurations(String lines, String cause) throws IOException {
        Files.createFile(
                Files.createDirectories(directory.resolve("apache/version-2")).resolve("log.1"));
        Files.writeString(directory.resolve("file"), "short");
        Config config = config(lines);
        List<String> errors = errors(config);
        assertTrue(errors.size() == 1 && errors.get(0).contains(cause), errors::toString);
        assertFalse(Files.exists(directory.resolve("data")), "the check creates nothing");
        RuntimeException refused = assertThrows(
                RuntimeException.class,
                () -> ZookitServer.start(config, plugins).close());
        assertTrue(String.valueOf(refused.getMessage()).contains(cause), refused::toString);
    }

    @Test
    void theCheckPassesBeforeStartupAndWhileTheServerRuns() {
        assertEquals(List.of(), errors(config("clientPort=0")));
        try (ZookitServer running = ZookitServer.start(config("clientPort=0"), plugins)) {
            assertEquals(
                    List.of(),
                    errors(config("clientPort=" + running.clientAddress().getPort())));
        }
    }

    @Test
    void theConfigurationCanBeCheckedOnAnotherMachine() {
        Config config = config("datadir.autocreate=false");
        assertEquals(
                List.of(),
                Problem.errorsOf(StartupCheck.ofConfiguration(config, plugins).problems()));
    }
}
