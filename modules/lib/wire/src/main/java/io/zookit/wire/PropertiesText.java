package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;

/** Splits the text of a properties file, so that entries can be located or replaced, and all other lines are preserved. */
public final class PropertiesText {
    private PropertiesText() {}

    /** Returns whether a key of {@code zoo.cfg} defines the membership or this server's role in it. */
    public static boolean isMembershipKey(String key) {
        return key.matches("(server|group|weight)\\.[0-9]+|dynamicConfigFile|peerType");
    }

    /**
     * Splits text into logical lines with their terminators. A line that ends with a backslash continues on the next.
     */
    public static List<String> logicalLines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder open = new StringBuilder();
        for (String line : text.lines().toList()) {
            // A comment cannot be continued, and a backslash alone starts no entry.
            boolean continues = endsWithEscape(line) && !(open.isEmpty() && line.matches("(?s)[ \t\f]*([#!].*|\\\\)"));
            open.append(line).append('\n');
            if (!continues) {
                lines.add(open.toString());
                open.setLength(0);
            }
        }
        if (!open.isEmpty()) {
            lines.add(open.toString());
        }
        return lines;
    }

    private static boolean endsWithEscape(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    /** Returns the key of a logical line. */
    public static String key(String line) {
        String[] parts = line.strip().split("[=:\\s]", 2);
        return parts[0];
    }

    /** Returns the value of a logical line, with its escapes as written. */
    public static String rawValue(String line) {
        return line.strip().replaceAll("\\\\\n\\s*", "").replaceFirst("[^=:\\s]*\\s*[=:]?\\s*", "");
    }
}
