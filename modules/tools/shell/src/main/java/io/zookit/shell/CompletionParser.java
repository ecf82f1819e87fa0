package io.zookit.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/**
 * Makes JLine split and quote words by {@link LineSyntax}, so that the shell can parse the text that tab completion
 * inserts.
 */
final class CompletionParser implements Parser {
    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        List<LineSyntax.Word> words = new ArrayList<>(LineSyntax.words(line.substring(0, cursor)));
        if (words.isEmpty() || words.getLast().end() < cursor) {
            words.add(new LineSyntax.Word("", cursor, cursor, ""));
        }
        int start = words.getLast().start();
        // Completion replaces the whole word, including its closing quote if the cursor is before that.
        int end = LineSyntax.words(line).stream()
                .filter(word -> word.start() == start && word.problem().isEmpty())
                .mapToInt(LineSyntax.Word::end)
                .findFirst()
                .orElse(cursor);
        List<String> texts = words.stream().map(LineSyntax.Word::text).toList();
        return new Line(line, cursor, texts, cursor - start, Math.max(end, cursor) - start);
    }

    /** A backslash at the end of a line does not continue it. */
    @Override
    public boolean isEscapeChar(char character) {
        return false;
    }

    /** The words up to the cursor; the last one is being completed. */
    private record Line(String line, int cursor, List<String> words, int rawWordCursor, int rawWordLength)
            implements CompletingParsedLine {
        @Override
        public String word() {
            return words.get(wordIndex());
        }

        @Override
        public int wordIndex() {
            return words.size() - 1;
        }

        @Override
        public int wordCursor() {
            return word().length();
        }

        /**
         * Quotes a candidate, and adds the closing quote even if the candidate is only the common prefix of several
         * names. This is safe because later completion treats text after the quote as part of the same word.
         */
        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return candidate.isEmpty() ? candidate : LineSyntax.quote(candidate.toString());
        }
    }
}
