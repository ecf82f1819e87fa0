package io.zookit.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Provides hints for common syntax mistakes, such as trailing comments, quotes, placeholders and invisible characters.
 * Such text has a special meaning in a shell, template engine or editor, but in a properties file it becomes part of
 * the key or value. A hint explains this cause, which an error such as "expected a number" does not reveal.
 */
final class SyntaxHint {
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");
    private static final Pattern QUOTED = Pattern.compile("(?s)\".*\"|'.*'|[\u201c\u201d].*[\u201c\u201d]");
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "\\$\\{[^}]*\\}|\\$\\([^)]*\\)|\\$[A-Za-z_][A-Za-z0-9_]*|\\{\\{.*?\\}\\}|\\{%.*?%\\}|<%.*?%>|%[A-Za-z_]+%|@[A-Za-z_.]+@");
    private static final Pattern INVISIBLE =
            Pattern.compile("[\u00a0\u1680\u2000-\u200f\u2028-\u202f\u205f\u2060\u3000\ufeff]");

    private SyntaxHint() {}

    /** Returns a sentence that describes a likely mistake in a value, or empty if none is found. */
    static Optional<String> inValue(String written) {
        String value = TextFile.legible(written);
        if (COMMENT.matcher(value).find()) {
            return Optional.of("A comment needs a line of its own; here it is part of the value.");
        }
        if (QUOTED.matcher(value).matches()) {
            return Optional.of("The quotes are part of the value. Remove them.");
        }
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            return Optional.of(placeholder.group()
                    + " was never replaced, and this file does not expand variables. Write the literal value.");
        }
        if (value.equals("~") || value.startsWith("~/")) {
            return Optional.of("~ is not expanded to a home directory. Use the full path.");
        }
        return invisible(value).map(name -> "There is " + name + " in the value. Remove it.");
    }

    /** Returns a sentence that describes a likely mistake in an unknown key, or empty if none is found. */
    static Optional<String> inKey(String written) {
        String key = TextFile.legible(written);
        return key.startsWith("{%") || key.startsWith("{{") || key.startsWith("<%")
                ? Optional.of("This looks like a template line that was never filled in.")
                : invisible(key).map(name -> "There is " + name + " in the key. Remove it.");
    }

    private static Optional<String> invisible(String text) {
        Matcher found = INVISIBLE.matcher(text);
        return found.find()
                ? Optional.of(String.format(
                        "an invisible character (U+%04X)", (int) found.group().charAt(0)))
                : Optional.empty();
    }

    /**
     * Returns whether a file contains only a path, which is how Git checks out a symbolic link on a system without
     * symbolic links.
     */
    static boolean isLinkAsText(String text) {
        String line = text.strip();
        return line.matches("[^\\s=:#]*/[^\\s=:#]+") && !line.contains("\n");
    }

    /** Appends the probable cause in a value, if there is one, to the message about that value. */
    static String explain(String message, String value) {
        return inValue(value).map(cause -> message + " " + cause).orElse(message);
    }
}
