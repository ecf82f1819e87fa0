package io.zookit.architecture;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the source code that depends on the wording of a message. That is a search in the message of an exception or a problem, or a search for a
 * phrase in any text. The analysis is textual: it follows a value into a variable or a constant, but not through a method call.
 */
final class MessageSearches {
    private static final String LITERAL = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"";
    private static final Pattern COMMENT_OR_LITERAL =
            Pattern.compile("(?s)(//[^\\n]*|/\\*.*?\\*/)|\"\"\".*?\"\"\"|" + LITERAL + "|'(?:[^'\\\\]|\\\\.)'");

    /** The start of a literal with two words in a row, or with a word after a comma. */
    private static final String PHRASE = "\"[^\"\\n]*?(?:[A-Za-z]{2}|,) [a-z]{2}";

    private static final String SEARCH = "(?:contains|startsWith|endsWith|matches|indexOf|lastIndexOf|split)";
    private static final String EQUALS = "equals(?:IgnoreCase)?";
    private static final String MESSAGE = "\\b(?:getMessage|getLocalizedMessage|message|detail)\\(\\)";

    /** The end of {@code Stream.of("a", "b").anyMatch(text::contains)}, after one of its literals. */
    private static final String ANY_MATCH = "(?:,\\s*" + LITERAL + ")*\\)\\s*\\.\\w+Match\\([^;:]*::" + SEARCH;

    private static final Pattern SEARCHED_LITERAL = Pattern.compile("\\.(?:" + SEARCH + "|" + EQUALS
            + "|compile)\\(\\s*(" + LITERAL + ")|(" + LITERAL + ")(?=" + ANY_MATCH + ")");
    private static final Pattern PHRASE_CONSTANT = Pattern.compile("String ([A-Z_]+) =\\s*" + PHRASE);
    private static final Pattern MESSAGE_VARIABLE = Pattern.compile("String (\\w+) =[^;]*?" + MESSAGE);
    private static final Pattern THROWABLE_VARIABLE = Pattern.compile("\\w*(?:Exception|Error|Throwable) ([a-z]\\w*)");

    private MessageSearches() {}

    /**
     * Returns the first search in each file that has one.
     *
     * @param sources the text of each file, by a name that ends with that of its class
     */
    static Map<String, String> find(Map<String, String> sources) {
        Set<String> qualifiedPhrases = new HashSet<>();
        sources.forEach((name, text) -> names(PHRASE_CONSTANT, text)
                .forEach(constant -> qualifiedPhrases.add(name.replaceFirst(".*\\.", "") + "." + constant)));
        Map<String, String> found = new TreeMap<>();
        sources.forEach((name, text) -> {
            String code = withoutComments(text);
            Set<String> phrases = new HashSet<>(names(PHRASE_CONSTANT, code));
            qualifiedPhrases.stream().filter(code::contains).forEach(phrases::add);
            Stream.concat(searchesInMessages(code), searchesFor(phrases))
                    .flatMap(search -> Pattern.compile(search).matcher(code).results())
                    .findFirst()
                    .map(MatchResult::group)
                    .ifPresent(search -> found.put(name, search));
        });
        return found;
    }

    /** Returns the string literals that the code searches for, with their quotes. */
    static Stream<String> searchedLiterals(String text) {
        return SEARCHED_LITERAL
                .matcher(withoutComments(text))
                .results()
                .map(each -> each.group(each.group(1) == null ? 2 : 1));
    }

    private static Stream<String> searchesInMessages(String code) {
        if (!Stream.of("essage", "detail()", "Exception", "Error", "Throwable").anyMatch(code::contains)) {
            return Stream.empty();
        }
        String message = "(?:" + MESSAGE + "|" + anyOf(names(MESSAGE_VARIABLE, code)) + "|\\bmessage\\b|"
                + anyOf(names(THROWABLE_VARIABLE, code)) + "\\.toString\\(\\))";
        String receiver = message + "\\)?(?:\\s*\\.(?:toLowerCase|strip|trim)\\([\\w.]*\\))*\\s*\\.";
        return Stream.of(
                receiver + "(?:" + SEARCH + "\\(|" + EQUALS + "\\([\"A-Z])",
                message + "\\)?::" + SEARCH,
                "\\.matcher\\((?:String\\.valueOf\\()?[\\w.]*?" + message + "\\)");
    }

    private static Stream<String> searchesFor(Set<String> constants) {
        String phrase = "(?:" + PHRASE + "|" + anyOf(constants) + ")";
        return Stream.of(
                "\\.(?:" + SEARCH + "|" + EQUALS + ")\\(\\s*" + phrase,
                PHRASE + "[^\"\\n]*\"" + ANY_MATCH,
                phrase + "(?:[^\"\\n]*\")?\\." + EQUALS + "\\(");
    }

    private static String withoutComments(String text) {
        return COMMENT_OR_LITERAL
                .matcher(text)
                .replaceAll(token -> token.group(1) == null ? Matcher.quoteReplacement(token.group()) : "");
    }

    private static Set<String> names(Pattern declaration, String code) {
        return declaration.matcher(code).results().map(each -> each.group(1)).collect(toSet());
    }

    /** Returns a pattern that matches one of the names, and nothing if there are none. */
    private static String anyOf(Set<String> names) {
        return names.isEmpty() ? "(?!)" : names.stream().map(Pattern::quote).collect(joining("|", "\\b(?:", ")\\b"));
    }
}
