package io.zookit.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the public modules with their released API in {@code released-api/}. Additions need no change to those
 * files. A release updates them with {@code -Dzookit.recordRelease=true}.
 */
class PublicApiRulesTest {
    /** Reason: programs and plugins that were compiled against a release must keep working. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "model",
                "spi",
                "disk",
                "tck",
                "config",
                "kernel",
                "server",
                "junit",
                "test-server",
                "client",
                "recipes"
            })
    void publicModuleIsCompatibleWithItsReleases(String module) throws Exception {
        Path file = Path.of("released-api", module + ".txt");
        Contracts released = Contracts.parse(Files.readString(file));
        assertTrue(released.size() > 0, file + " lists no type");
        Contracts current = Contracts.compiled(module);
        boolean seenByPlugins = module.equals("model") || module.equals("spi");
        List<String> breaks = seenByPlugins ? current.breaks(released) : current.breaksForApplications(released);
        assertEquals(
                "",
                String.join("\n", breaks),
                "Incompatible with the released API in " + file + ". Keep the old declaration and deprecate it.");
        if (Boolean.getBoolean("zookit.recordRelease")) {
            Files.writeString(
                    file,
                    "# The released API of " + module + ". Generated at each release; do not edit.\n" + current.text());
        }
    }
}
