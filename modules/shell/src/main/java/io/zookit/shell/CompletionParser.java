package io.zookit.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Makes JLine split and quote words by {@link LineSyntax}, so that the shell can parse what completion inserts. */
final class CompletionParser implements Parser {
    @Override
    public ParsedLine parse(String line, int cursor, ParseContext context) {
        List<LineSyntax.Word> words = new ArrayList<>(LineSyntax.words(line.substring(0, cursor)));
        if (words.isEmpty() || words.get(words.size() - 1).end() < cursor) {
            words.add(new LineSyntax.Word("", cursor, cursor, ""));
        }
        int rawLength = cursor - words.get(words.size() - 1).start();
        return new Line(line, cursor, words.stream().map(LineSyntax.Word::text).toList(), rawLength);
    }

    /** A backslash at the end of a line does not continue it. */
    @Override
    public boolean isEscapeChar(char character) {
        return false;
    }

    /** The words up to the cursor; the last one is being completed. */
    private record Line(String line, int cursor, List<String> words, int rawWordLength)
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

        @Override
        public int rawWordCursor() {
            return rawWordLength;
        }

        /** Leaves the quote of a common prefix closed too; further completion reads what is typed after it as part of the word. */
        @Override
        public CharSequence escape(CharSequence candidate, boolean complete) {
            return candidate.isEmpty() ? candidate : LineSyntax.quote(candidate.toString());
        }
    }
}
