package io.zookit.wire;

import java.util.ArrayList;
import java.util.List;

/** Splits the text of a properties file, so that some entries can be replaced and all other lines are preserved. */
public final class PropertiesText {
    private PropertiesText() {}

    /** Returns whether a key of {@code zoo.cfg} defines the membership or this server's role in it. */
    public static boolean isMembershipKey(String key) {
        return key.matches("(server|group|weight)\\.[0-9]+|dynamicConfigFile|(consensus\\.zab\\.)?peerType");
    }

    /**
     * Splits text into logical lines with their terminators. A line that ends with a backslash continues on the next.
     */
    public static List<String> logicalLines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder open = new StringBuilder();
        for (String line : text.lines().toList()) {
            open.append(line).append('\n');
            if (!goesOn(line)) {
                lines.add(open.toString());
                open.setLength(0);
            }
        }
        if (!open.isEmpty()) {
            lines.add(open.toString());
        }
        return lines;
    }

    private static boolean goesOn(String line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        boolean comment = line.strip().startsWith("#") || line.strip().startsWith("!");
        return backslashes % 2 == 1 && !comment;
    }

    /** Returns the key of a logical line. */
    public static String key(String line) {
        String[] parts = line.strip().split("[=:\\s]", 2);
        return parts[0];
    }
}
