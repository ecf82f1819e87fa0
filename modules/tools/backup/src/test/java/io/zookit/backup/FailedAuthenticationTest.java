package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.localserver.LocalServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup of a nested subtree reads the ancestors first, and so fails in another place than one of the root. */
@Tag("slow")
class FailedAuthenticationTest {
    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"/", "/zookeeper/quota"})
    void aBackupReportsTheReasonOfTheClient(String top) throws IOException {
        try (LocalServer server = new LocalServer(directory.resolve("data"), Map.of())) {
            ConnectionSettings connection =
                    ConnectionSettings.of(server.connectString(), List.of("unknown:x"), Map.of());
            Backup backup = new Backup(connection, Clock.systemUTC(), RestoreTest.SILENT);
            BackupException failure =
                    assertThrows(BackupException.class, () -> backup.take(top, directory.resolve("backup")));
            assertEquals("Authentication failed: the server rejected the credentials", failure.getMessage());
        }
    }
}
