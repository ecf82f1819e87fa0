package io.zookit.kernel.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLibrariesTest {
    @Test
    void invalidAndDuplicateJarsDoNotHideALibrary(@TempDir Path lib) throws IOException {
        for (String name : List.of("driver-1.9.jar", "driver-1.10.jar", "kafka_2.13-3.9.0.jar")) {
            new JarOutputStream(Files.newOutputStream(lib.resolve(name)), new Manifest()).close();
        }
        ServerLibraries libraries = new ServerLibraries(Optional.of(lib));
        assertEquals(
                Optional.of("driver@1.10"),
                libraries.find("driver").map(module -> module.descriptor().toNameAndVersion()));
        assertEquals(Optional.empty(), libraries.find("absent"));
    }
}
