package io.zookit.shell;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parsed arguments of a command: options and operands. Options may appear anywhere before {@code --}.
 *
 * @param operands the arguments that are not options
 */
record Arguments(List<String> operands, Set<String> flags, Map<String, String> values) {
    /** Every word after this one is an operand. */
    static final String END_OF_OPTIONS = "--";

    /**
     * Returns the words of a line.
     *
     * @throws CommandException if the quoting is invalid
     */
    static List<String> split(String line) {
        List<String> texts = new ArrayList<>();
        for (LineSyntax.Word word : LineSyntax.words(line)) {
            if (!word.problem().isEmpty()) {
                throw CommandException.failed(word.problem() + " in the word at column " + (word.start() + 1)
                        + ". Inside double quotes, write a double quote as \\\".");
            }
            texts.add(word.text());
        }
        return texts;
    }

    /** Parses the words after the command name. */
    static Arguments of(Command command, List<String> words) {
        List<String> operands = new ArrayList<>();
        Set<String> flags = new HashSet<>();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals(END_OF_OPTIONS)) {
                operands.addAll(words.subList(i + 1, words.size()));
                break;
            }
            String option = word.startsWith("-") ? word.substring(1) : "";
            if (command.flags().contains(option)) {
                flags.add(option);
            } else if (command.valued().contains(option)) {
                i++;
                if (i == words.size()) {
                    throw CommandException.failed("Missing argument for option: " + option);
                }
                values.put(option, words.get(i));
            } else if (isCombinedFlags(command, option)) {
                option.chars().forEach(letter -> flags.add(Character.toString(letter)));
            } else if (!option.isEmpty() && !isData(command, operands)) {
                throw CommandException.failed("Unrecognized option: " + word + "\n" + command.usage());
            } else {
                operands.add(word);
            }
        }
        return new Arguments(operands, flags, values);
    }

    /** Returns whether several flags are combined after one dash, such as {@code -sw}. */
    private static boolean isCombinedFlags(Command command, String option) {
        return option.length() > 1
                && option.chars().allMatch(letter -> command.flags().contains(Character.toString(letter)));
    }

    /** Returns whether the next operand is the data of a create or set, which may start with a dash. */
    private static boolean isData(Command command, List<String> operands) {
        return operands.size() == 1 && command.syntax().contains("data");
    }

    /** Returns a copy with another first operand. */
    Arguments withPath(String path) {
        List<String> others = new ArrayList<>(operands);
        if (others.isEmpty()) {
            others.add(path);
        } else {
            others.set(0, path);
        }
        return new Arguments(others, flags, values);
    }

    /**
     * Rejects surplus operands. They usually come from an unquoted value with spaces, and ignoring them would silently
     * truncate the value to its first word.
     *
     * @throws CommandException if there are more than {@code count}
     */
    void requireAtMost(int count) {
        if (operands.size() > count) {
            throw CommandException.failed("Unexpected argument: " + operands.get(count)
                    + "\nNothing was changed. Put quotes around a value that contains spaces.");
        }
    }

    /** Returns whether an operand is present and is a whole number. */
    boolean isNumber(int operand) {
        return operand < operands.size() && operands.get(operand).matches("-?[0-9]{1,9}");
    }

    String path() {
        return operands.get(0);
    }

    boolean has(String flag) {
        return flags.contains(flag);
    }

    @Nullable
    String value(String option) {
        return values.get(option);
    }

    /** Returns the value of an option as an int, or the default. */
    int number(String option, int defaultValue) {
        long number = longNumber(option, defaultValue);
        if (number != (int) number) {
            throw CommandException.failed("-" + option + " needs a smaller number than " + number);
        }
        return (int) number;
    }

    /** Returns the value of an option as a long, or the default. */
    long longNumber(String option, long defaultValue) {
        String value = values.get(option);
        try {
            return value == null ? defaultValue : Long.parseLong(value);
        } catch (NumberFormatException notANumber) {
            throw CommandException.failed("-" + option + " needs a whole number, not " + value);
        }
    }
}
