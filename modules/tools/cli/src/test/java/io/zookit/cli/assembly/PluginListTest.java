package io.zookit.cli.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.assembly.PluginList.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginListTest {
    @TempDir
    Path directory = Path.of("");

    private List<Entry> read(List<String> lines) throws IOException {
        return PluginList.read(Files.write(directory.resolve("my.list"), lines), Set.of("-docs"))
                .plugins();
    }

    @Test
    void linesWithCoordinatesKeepTheirNumbers() throws IOException {
        List<String> lines = List.of("# mine: at last", "-docs", "", "  com.example:storage-journal:1.0.0  # mine");
        assertEquals(List.of(new Entry(4, "storage-journal", "com.example:storage-journal:1.0.0")), read(lines));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "com.example:storage-journal",
                "a:b:c:d",
                "com.example::1.0.0",
                ":",
                "a:b:",
                "..",
                "mine/auth-key"
            })
    void entryWithoutThreePartsIsRejectedWithItsLineNumber(String text) {
        InvalidAssemblyException refused =
                assertThrows(InvalidAssemblyException.class, () -> read(List.of("auth-world", text)));
        assertTrue(refused.getMessage().contains("my.list:2: " + text + " is not a plugin"), refused::getMessage);
    }

    @Test
    void everyPluginOutsideTheStandardDistributionIsResolvedByName() throws Exception {
        Path root = Path.of("../../..");
        List<String> standard = Files.readAllLines(root.resolve("assembly/plugins/standard.list"));
        try (Stream<Path> plugins = Files.list(root.resolve("plugins"))) {
            for (Path plugin : plugins.filter(each -> Files.exists(each.resolve("pom.xml")))
                    .toList()) {
                String name = plugin.getFileName().toString();
                assertEquals(
                        (standard.contains(name) || name.startsWith("example-"))
                                ? Optional.empty()
                                : Optional.of("io.zookit:zookit-" + name + ":2.0"),
                        read(List.of(name)).get(0).artifact("2.0"));
            }
        }
    }
}
