package io.zookit.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Reads the configuration file of a program other than the server, with the syntax and the messages of {@code zoo.cfg}. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * Reads a file. Unlike in {@code zoo.cfg}, a line that is valid UTF-8 is decoded as UTF-8; any other line is
     * decoded as ISO 8859-1.
     *
     * @param problems receives an error if the file cannot be read, and the problems of its lines
     * @return the last entry of each key, in file order
     */
    public static Map<String, ConfigEntry> read(Path file, List<Problem> problems) {
        List<ConfigEntry> written = ConfigFile.text(file, file.toString(), problems)
                .map(text -> PropertiesParser.read(file.toString(), TextFile.withUtf8Lines(text), problems))
                .orElse(List.of());
        return Entries.merged(written, Map.of(), problems);
    }
}
