package io.zookit.config;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses the syntax of {@code zoo.cfg}, which is that of {@link java.util.Properties}. Comments start with {@code #} or
 * {@code !}, a key ends at {@code =}, {@code :} or whitespace, and a backslash continues a line or starts an escape.
 * Unlike the JDK's parser, this one records line numbers.
 */
final class PropertiesParser {
    private final String file;
    private final List<Problem> problems;
    private final List<ConfigEntry> entries = new ArrayList<>();

    private PropertiesParser(String file, List<Problem> problems) {
        this.file = file;
        this.problems = problems;
    }

    /**
     * Parses the text of a file.
     *
     * @param file the file name to use in messages
     * @param text the complete content
     * @param problems receives an error for each malformed line
     * @return the entries in file order, including duplicates; keys and values are trimmed, as in Apache ZooKeeper
     */
    static List<ConfigEntry> read(String file, String text, List<Problem> problems) {
        PropertiesParser parser = new PropertiesParser(file, problems);
        parser.readLines(text.split("\r\n|\r|\n", -1));
        return parser.entries;
    }

    private void readLines(String[] lines) {
        int next = 0;
        while (next < lines.length) {
            int first = next;
            String line = withoutLeadingBlanks(lines[next++]);
            if (line.isEmpty() || line.charAt(0) == '#' || line.charAt(0) == '!') {
                continue;
            }
            StringBuilder logicalLine = new StringBuilder(line);
            // A comment cannot be continued, and # is an ordinary character in a continuation line.
            while (endsWithOddBackslashes(logicalLine)) {
                logicalLine.setLength(logicalLine.length() - 1);
                // A line with only a backslash starts no entry, so the next line may still be a comment.
                if (next == lines.length || logicalLine.length() == 0) {
                    break;
                }
                logicalLine.append(withoutLeadingBlanks(lines[next++]));
            }
            if (logicalLine.length() > 0) {
                readEntry(logicalLine.toString(), first + 1);
            }
        }
    }

    private void readEntry(String line, int number) {
        int keyEnd = 0;
        while (keyEnd < line.length() && !endsKey(line.charAt(keyEnd))) {
            keyEnd += line.charAt(keyEnd) == '\\' ? 2 : 1;
        }
        keyEnd = Math.min(keyEnd, line.length());
        // Skip the whitespace and at most one separator between the key and the value.
        int valueStart = keyEnd;
        boolean separatorSeen = false;
        while (valueStart < line.length()) {
            char c = line.charAt(valueStart);
            if (!isBlank(c)) {
                if (separatorSeen || (c != '=' && c != ':')) {
                    break;
                }
                separatorSeen = true;
            }
            valueStart++;
        }
        try {
            String key = unescaped(line.substring(0, keyEnd)).trim();
            String value = unescaped(line.substring(valueStart)).trim();
            ConfigEntry entry = new ConfigEntry(key, value, new Origin.FileLine(file, number));
            entries.add(entry);
            RawValue.problem(entry, line.substring(valueStart).trim()).ifPresent(problems::add);
        } catch (IllegalArgumentException malformed) {
            problems.add(Problem.error(file + ":" + number + ": " + malformed.getMessage()));
        }
    }

    private static String unescaped(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c != '\\') {
                plain.append(c);
                continue;
            }
            if (i + 1 == text.length()) {
                // A trailing backslash is dropped.
                break;
            }
            char escaped = text.charAt(++i);
            if (escaped == 'u') {
                plain.append(parseUnicodeEscape(text, i + 1));
                i += 4;
            } else {
                plain.append(unescape(escaped));
            }
        }
        return plain.toString();
    }

    private static char unescape(char escaped) {
        return switch (escaped) {
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 'f' -> '\f';
            default -> escaped;
        };
    }

    private static char parseUnicodeEscape(String text, int start) {
        int code = 0;
        for (int i = start; i < start + 4; i++) {
            int digit = i < text.length() && text.charAt(i) < 128 ? Character.digit(text.charAt(i), 16) : -1;
            if (digit < 0) {
                throw new IllegalArgumentException(
                        "\\u is not followed by four hexadecimal digits. Write a backslash as \\\\, or a path with /.");
            }
            code = code * 16 + digit;
        }
        return (char) code;
    }

    private static boolean endsKey(char c) {
        return c == '=' || c == ':' || isBlank(c);
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t' || c == '\f';
    }

    private static boolean endsWithOddBackslashes(CharSequence text) {
        int count = 0;
        while (count < text.length() && text.charAt(text.length() - 1 - count) == '\\') {
            count++;
        }
        return count % 2 == 1;
    }

    private static String withoutLeadingBlanks(String line) {
        int start = 0;
        while (start < line.length() && isBlank(line.charAt(start))) {
            start++;
        }
        return line.substring(start);
    }
}
