package io.zookit.shell;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits a command line into words, and quotes words so that they can be parsed back.
 *
 * <p>As in Apache ZooKeeper's command line, quotes are special only at the start of a word and backslashes are literal,
 * so {@code {"a":1}} and {@code "C:\dir\"} need no escaping. This shell adds two rules. First, if a double-quoted word
 * contains {@code \"}, then {@code \"} and {@code \\} are escape sequences in that word. Second, a quoted path may
 * continue after its closing quote, because users keep typing after tab completion has inserted the quote.
 */
final class LineSyntax {
    /**
     * One word of a line.
     *
     * @param text without quotes and escapes
     * @param start the index of its first character in the line
     * @param end the index after its last character
     * @param problem why the quoting is invalid; empty if it is valid
     */
    record Word(String text, int start, int end, String problem) {}

    private static final String WHITESPACE = " \t\n\u000b\f\r";

    private LineSyntax() {}

    /** Returns the words of a line that may be incomplete. */
    static List<Word> words(String line) {
        List<Word> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            if (isWhitespace(line.charAt(at))) {
                at++;
            } else {
                Word word = isQuote(line.charAt(at)) ? quoted(line, at) : plain(line, at);
                words.add(word);
                at = word.end();
            }
        }
        return words;
    }

    /** Returns a form of a text that {@link #words} reads as one word. */
    static String quote(String text) {
        if (!text.isEmpty() && !isQuote(text.charAt(0)) && text.chars().noneMatch(LineSyntax::isWhitespace)) {
            return text;
        }
        if (text.indexOf('"') >= 0) {
            return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        }
        return text.endsWith("\\") && text.indexOf('\'') < 0 ? '\'' + text + '\'' : '"' + text + '"';
    }

    private static Word plain(String line, int start) {
        int end = wordEnd(line, start);
        return new Word(line.substring(start, end), start, end, "");
    }

    private static Word quoted(String line, int start) {
        int closingQuote = line.indexOf(line.charAt(start), start + 1);
        if (closingQuote < 0) {
            return new Word(line.substring(start + 1), start, line.length(), "Missing closing quote");
        }
        if (line.charAt(start) == '"' && isEscaped(line, closingQuote)) {
            Word escaped = withEscapes(line, start);
            // Apply escapes unless the backslash is just the last character of the word, as in "C:\dir\".
            if (escaped.problem().isEmpty() || wordEnd(line, closingQuote) > closingQuote + 1) {
                return escaped;
            }
        }
        return finishQuoted(line, start, closingQuote, line.substring(start + 1, closingQuote));
    }

    private static Word withEscapes(String line, int start) {
        StringBuilder text = new StringBuilder();
        for (int at = start + 1; at < line.length(); at++) {
            if (line.charAt(at) == '"') {
                return finishQuoted(line, start, at, text.toString());
            }
            if (line.startsWith("\\\"", at) || line.startsWith("\\\\", at)) {
                at++;
            }
            text.append(line.charAt(at));
        }
        return new Word(text.toString(), start, line.length(), "Missing closing quote");
    }

    private static Word finishQuoted(String line, int start, int closingQuote, String text) {
        int end = wordEnd(line, closingQuote);
        String rest = line.substring(closingQuote + 1, end);
        boolean path = text.startsWith("/") || rest.startsWith("/");
        boolean valid = rest.isEmpty() || (path && rest.chars().noneMatch(LineSyntax::isQuote));
        return new Word(text + rest, start, end, valid ? "" : "Text after the closing quote");
    }

    private static boolean isEscaped(String line, int index) {
        int backslashes = 0;
        while (line.charAt(index - backslashes - 1) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static int wordEnd(String line, int from) {
        int end = from;
        while (end < line.length() && !isWhitespace(line.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isWhitespace(int character) {
        return WHITESPACE.indexOf(character) >= 0;
    }

    private static boolean isQuote(int character) {
        return character == '"' || character == '\'';
    }
}
