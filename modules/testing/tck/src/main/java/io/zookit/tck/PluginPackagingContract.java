package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.kernel.PackagingCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Contract test for a built plugin directory, which holds the plugin's jar and its dependencies and must load in its
 * own module layer. It verifies that:
 * <ul>
 *   <li>every module is present exactly once, no packages conflict, and no module duplicates one of the server's;
 *   <li>the plugin's module exports and opens nothing, and records the SPI version it was compiled against;
 *   <li>the provided services match the files under {@code META-INF/services};
 *   <li>ids are well formed, and every setting has a valid name and a description;
 *   <li>the plugin can be created with its default settings, and closed without being started.
 * </ul>
 *
 * <p>The directory exists only after the package phase, so run this as an integration test.
 */
public abstract class PluginPackagingContract {
    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    /** Constructor for subclasses. */
    protected PluginPackagingContract() {}

    /** Returns the directory as it would be installed under {@code plugins/}, such as {@code target/plugin}. */
    protected abstract Path pluginDirectory();

    @Test
    @Remedy("Correct each listed problem in the build file, module-info.java or META-INF/services.")
    void theDirectoryIsAPluginThatCanBeShipped(@TempDir Path workDirectory) {
        Path directory = pluginDirectory().toAbsolutePath();
        requireBuilt(directory);
        assertEquals("", String.join(System.lineSeparator(), PackagingCheck.check(directory, workDirectory)));
    }

    static void requireBuilt(Path directory) {
        RuleViolation.require(
                Files.isDirectory(directory),
                directory + " does not exist",
                "Run this contract after the package phase, which creates the directory.");
    }
}
