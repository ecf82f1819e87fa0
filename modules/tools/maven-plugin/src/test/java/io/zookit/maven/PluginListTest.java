package io.zookit.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.maven.PluginList.Entry;
import io.zookit.maven.PluginList.WrongListException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginListTest {
    @Test
    void linesWithCoordinatesKeepTheirNumbers() throws WrongListException {
        List<String> lines =
                List.of("# mine: at last", "transport-netty", "", "  com.example:storage-journal:1.0.0  # mine");
        assertEquals(
                List.of(new Entry(4, "storage-journal", "com.example", "storage-journal", "1.0.0")),
                PluginList.read(lines, "2.0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"com.example:storage-journal", "a:b:c:d", "com.example::1.0.0", ":", "a:b:"})
    void entryWithoutThreePartsIsRejectedWithItsLineNumber(String text) {
        WrongListException refused =
                assertThrows(WrongListException.class, () -> PluginList.read(List.of("auth-world", text), "2.0"));
        assertTrue(refused.getMessage().startsWith("2: " + text + " is not a plugin"), refused::getMessage);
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
                        standard.contains(name) || name.startsWith("example-")
                                ? List.of()
                                : List.of(new Entry(1, name, "io.zookit", "zookit-" + name, "2.0")),
                        PluginList.read(List.of(name), "2.0"));
            }
        }
    }
}
