package io.zookit.shell;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * Reads the properties file of {@code -client-configuration}. Its keys are full property names and override the system
 * properties.
 */
final class ClientConfiguration {
    private ClientConfiguration() {}

    static Map<String, String> read(String file, Map<String, String> process) {
        Properties given = new Properties();
        try (Reader text = Files.newBufferedReader(Path.of(file), StandardCharsets.UTF_8)) {
            given.load(text);
        } catch (NoSuchFileException | InvalidPathException missing) {
            throw CommandException.failed("-client-configuration " + file + ": no such file");
        } catch (IOException | IllegalArgumentException unreadable) {
            throw CommandException.failed("-client-configuration " + file + " cannot be read: " + unreadable);
        }
        Map<String, String> all = new HashMap<>(process);
        // Remove trailing whitespace from values. The properties format keeps it, but the user cannot see it.
        given.stringPropertyNames()
                .forEach(name -> all.put(name, given.getProperty(name, "").strip()));
        return all;
    }
}
