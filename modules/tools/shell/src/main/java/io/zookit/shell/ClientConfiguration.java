package io.zookit.shell;

import io.zookit.config.Problem;
import io.zookit.config.PropertiesFile;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the properties file of {@code -client-configuration}. Its keys are full property names and override the system
 * properties.
 */
final class ClientConfiguration {
    private ClientConfiguration() {}

    static Map<String, String> read(String file, Map<String, String> process) {
        List<Problem> problems = new ArrayList<>();
        Map<String, String> all = new HashMap<>(process);
        try {
            PropertiesFile.read(Path.of(file), problems).forEach((key, entry) -> all.put(key, entry.value()));
        } catch (InvalidPathException invalid) {
            throw CommandException.failed("-client-configuration " + file + ": no such file");
        }
        List<String> errors = Problem.errorsOf(problems);
        if (!errors.isEmpty()) {
            throw CommandException.failed("-client-configuration " + String.join("; ", errors));
        }
        return all;
    }
}
