package io.zookit.config;

import io.zookit.wire.PropertiesText;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Parses each logical line of {@code zoo.cfg} with {@link Properties}, so that its entries have line numbers. */
final class PropertiesParser {
    private PropertiesParser() {}

    /**
     * Parses the text of a file.
     *
     * @param file the file name to use in messages
     * @param text the complete content
     * @param problems receives an error for each malformed line
     * @return the entries in file order, including duplicates; keys and values are trimmed, as in Apache ZooKeeper
     */
    static List<ConfigEntry> read(String file, String text, List<Problem> problems) {
        List<ConfigEntry> entries = new ArrayList<>();
        int number = 1;
        for (String line : PropertiesText.logicalLines(text)) {
            Properties parsed = new Properties();
            try {
                // The empty line ends a last line that has a backslash.
                parsed.load(new StringReader(line + "\n"));
            } catch (IllegalArgumentException | IOException malformed) {
                problems.add(
                        Problem.error(
                                file + ":" + number
                                        + ": \\u is not followed by four hexadecimal digits. Write a backslash as \\\\, or a path with /."));
            }
            for (String key : parsed.stringPropertyNames()) {
                ConfigEntry entry =
                        new ConfigEntry(key.trim(), parsed.getProperty(key).trim(), new Origin.FileLine(file, number));
                entries.add(entry);
                RawValue.problem(entry, PropertiesText.rawValue(line)).ifPresent(problems::add);
            }
            number += (int) line.lines().count();
        }
        return entries;
    }
}
