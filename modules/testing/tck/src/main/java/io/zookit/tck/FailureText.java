package io.zookit.tck;

import io.zookit.model.Escapes;
import io.zookit.spi.SettingException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the parts of a contract's failure message, and keeps them short. */
final class FailureText {
    static final String REMEDY = "\nRemedy: ";

    private static final int ARGUMENT_CHARS_MAX = 80;
    private static final int CAUSES_MAX = 20;
    private static final int LINE_CHARS_MAX = 800;
    private static final int MESSAGE_CHARS_MAX = 3_000;
    private static final Pattern UNEXPLAINED =
            Pattern.compile("(?i)(un)?expected|array (lengths|contents)|actual array");

    private FailureText() {}

    /** Returns a line with the {@link Remedy} of a test, or an empty string if it has none. */
    static String remedy(Method test) {
        Remedy remedy = test.getAnnotation(Remedy.class);
        return remedy == null ? "" : REMEDY + remedy.value();
    }

    /** Returns a line with the remedy for the known cause of a failure, or else with that of the test. */
    static String remedy(Method test, Throwable failure) {
        String remedy = remedy(test);
        // The innermost cause is the most specific one.
        for (Throwable cause : Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList()) {
            if (cause instanceof RuleViolation violation) {
                remedy = REMEDY + violation.remedy();
            } else if (isAboutSettings(cause)) {
                remedy = REMEDY + "Declare each setting in the provider, and give the test a valid value for it.";
            }
        }
        return remedy;
    }

    private static boolean isAboutSettings(Throwable failure) {
        return failure instanceof SettingException
                || Stream.of(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(GivenSettings.class.getName()));
    }

    /** Formats a call, such as {@code matches("bob", "*")}. */
    static String call(String method, String... arguments) {
        return Stream.of(arguments)
                .map(argument -> '"' + Escapes.unprintable(shorten(argument, ARGUMENT_CHARS_MAX)) + '"')
                .collect(Collectors.joining(", ", method + "(", ")"));
    }

    /** Omits the middle of each long line, and of a long message. */
    static String shortenMessage(String text) {
        return shorten(
                Stream.of(text.split("\n", -1))
                        .map(line -> shorten(line, LINE_CHARS_MAX))
                        .collect(Collectors.joining("\n")),
                MESSAGE_CHARS_MAX);
    }

    private static String shorten(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, max / 2) + "[" + (text.length() - max) + " more characters]"
                        + text.substring(text.length() - max / 2);
    }

    /**
     * Returns a line with the source of an assertion that has only JUnit's message, and otherwise an empty string. The source shows
     * the call to the plugin and its required result.
     */
    static String failedCheck(Throwable failure) {
        if (!UNEXPLAINED.matcher(String.valueOf(failure.getMessage())).lookingAt()) {
            return "";
        }
        return Stream.of(failure.getStackTrace())
                .filter(frame -> !frame.getClassName().startsWith("org.junit."))
                .findFirst()
                .filter(frame -> frame.getLineNumber() > 0
                        && frame.getClassName().startsWith(FailureText.class.getPackageName()))
                .map(FailureText::statement)
                .orElse("");
    }

    private static String statement(StackTraceElement frame) {
        try (InputStream source = FailureText.class.getResourceAsStream(String.valueOf(frame.getFileName()))) {
            if (source == null) {
                return "";
            }
            List<String> lines = new String(source.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(frame.getLineNumber() - 1)
                    .toList();
            StringBuilder statement = new StringBuilder();
            long open = 0;
            for (String line : lines) {
                statement.append(' ').append(line.strip());
                open += line.chars().filter(c -> c == '(').count()
                        - line.chars().filter(c -> c == ')').count();
                if (open <= 0) {
                    break;
                }
            }
            return "\nThe plugin must pass this check in " + frame.getFileName() + ":" + frame.getLineNumber() + ":"
                    + statement;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
