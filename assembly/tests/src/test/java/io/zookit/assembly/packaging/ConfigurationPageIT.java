package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("premerge")
class ConfigurationPageIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void configurationPageMatchesToolOutput() throws Exception {
        Path page = Path.of("../../docs/configuration.md");
        String script =
                Distribution.built().directory().resolve("bin/zkTool.sh").toString();
        try (Running tool = Running.start(directory, Map.of(), List.of(script, "keys"))) {
            assertEquals(0, tool.exitCode(), tool.text());
            assertEquals(
                    tool.text().strip(),
                    Files.readString(page).strip(),
                    "docs/configuration.md is stale; after mvn -q -DskipTests package make it anew:"
                            + " assembly/target/zookit/bin/zkTool.sh keys > docs/configuration.md");
        }
    }
}
