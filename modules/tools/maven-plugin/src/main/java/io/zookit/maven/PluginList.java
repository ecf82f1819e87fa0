package io.zookit.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Parses the lines of a plugin list that name Maven artifacts. {@code zkAssemble.sh} reads the same file; it handles all
 * other lines and validates the list as a whole.
 */
final class PluginList {
    /** Zookit's plugins that are not in the standard distribution. */
    static final Set<String> OPTIONAL =
            Set.of("auth-jwt", "authorization-file", "storage-encrypted", "transport-selector");

    private PluginList() {}

    /**
     * A plugin to resolve.
     *
     * @param line its line number in the list, starting at 1
     * @param name the name of its directory
     */
    record Entry(int line, String name, String group, String artifact, String version) {
        @Override
        public String toString() {
            return group + ":" + artifact + ":" + version;
        }
    }

    /**
     * Parses a list.
     *
     * @param lines the lines of the file, including comments
     * @param kitVersion the version of Zookit
     * @throws WrongListException if a line with a colon does not have three non-empty parts
     */
    static List<Entry> read(List<String> lines, String kitVersion) throws WrongListException {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).replaceAll("^\uFEFF|#.*", "").strip();
            if (OPTIONAL.contains(text)) {
                entries.add(new Entry(i + 1, text, "io.zookit", "zookit-" + text, kitVersion));
            } else if (text.indexOf(':') >= 0) {
                String[] parts = text.split(":", -1);
                if (parts.length != 3 || List.of(parts).contains("")) {
                    throw new WrongListException(
                            i + 1,
                            text + " is not a plugin: use group:artifact:version, or the id of a bundled plugin");
                }
                entries.add(new Entry(i + 1, parts[1], parts[0], parts[1], parts[2]));
            }
        }
        return entries;
    }

    /** The list is invalid. The message starts with the line number. */
    static final class WrongListException extends Exception {
        private static final long serialVersionUID = 1;

        WrongListException(int line, String reason) {
            super(line + ": " + reason);
        }
    }
}
