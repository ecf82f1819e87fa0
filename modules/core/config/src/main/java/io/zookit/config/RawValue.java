package io.zookit.config;

import io.zookit.config.keys.Forms;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import java.util.Optional;

/** Warns if the properties file format silently changes a value, through backslash escapes or character encoding. */
final class RawValue {
    /** The characters that may be escaped with a backslash to stand for themselves. */
    private static final String PLAIN_ESCAPES = "\\:=#! \t";

    private RawValue() {}

    /**
     * Returns a warning if parsing has changed the value in a way that was probably not intended.
     *
     * @param entry the parsed entry
     * @param raw the value as written in the file
     */
    static Optional<Problem> problem(ConfigEntry entry, String raw) {
        Key key = KeyCatalogue.find(entry.key()).orElse(null);
        boolean path = key != null && key.form() == Forms.PATH;
        if (losesBackslash(raw, path)) {
            String advice = path
                    ? "Write " + entry.key() + "=" + TextFile.legible(raw.replace('\\', '/')) + "."
                    : "Double each backslash.";
            return Optional.of(Problem.warning(entry, "backslashes are escape characters in this file. " + advice));
        }
        boolean foreign = raw.chars().anyMatch(c -> c >= 0x80);
        return path && foreign && SyntaxHint.inValue(entry.value()).isEmpty()
                ? Optional.of(Problem.warning(
                        entry,
                        "non-ASCII characters are read as ISO 8859-1 in this file, so the directory is named "
                                + entry.value()
                                + ". To change that, rename the directory and write each such character as \\uXXXX."))
                : Optional.empty();
    }

    /**
     * Returns whether parsing consumes a backslash that was probably meant literally. If the value is a path, an escape
     * for a tab or a line break also counts, because a path is not expected to contain those characters.
     */
    private static boolean losesBackslash(String raw, boolean path) {
        for (int i = 0; i + 1 < raw.length(); i++) {
            if (raw.charAt(i) == '\\') {
                char next = raw.charAt(++i);
                boolean meant = PLAIN_ESCAPES.indexOf(next) >= 0 || next == 'u' || (!path && "tnrf".indexOf(next) >= 0);
                if (!meant) {
                    return true;
                }
            }
        }
        return false;
    }
}
