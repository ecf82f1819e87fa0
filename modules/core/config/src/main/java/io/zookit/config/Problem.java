package io.zookit.config;

import java.nio.file.Path;
import java.util.List;

/**
 * An error, warning or note about the configuration. The message gives the location, the problem and a remedy.
 *
 * @param severity the severity
 * @param message a one-line message
 */
public record Problem(Severity severity, String message) {
    /** The severity of a problem. */
    public enum Severity {
        /** The server does not start. */
        ERROR,
        /** The server starts, but probably not as intended. */
        WARNING,
        /** An informational message for the log. */
        NOTE
    }

    /** Returns an error, which fails startup. */
    public static Problem error(String message) {
        return new Problem(Severity.ERROR, message);
    }

    /** Returns an error about one entry, formatted as {@code zoo.cfg:14 key=value: <what>}. */
    public static Problem error(ConfigEntry entry, String what) {
        return error(entry.shown() + ": " + what);
    }

    /** Returns a warning, which does not fail startup. */
    public static Problem warning(String message) {
        return new Problem(Severity.WARNING, message);
    }

    /** Returns a warning about one entry. */
    public static Problem warning(ConfigEntry entry, String what) {
        return warning(entry.shown() + ": " + what);
    }

    /** Returns a note about one entry. */
    public static Problem note(ConfigEntry entry, String what) {
        return new Problem(Severity.NOTE, entry.shown() + ": " + what);
    }

    /** Returns whether this problem fails startup. */
    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /** Returns whether this problem was reported for an entry. */
    public boolean isAbout(ConfigEntry entry) {
        return message.startsWith(entry.shown() + ": ");
    }

    /** Returns whether this problem was reported for a configuration file as a whole, rather than for one of its lines. */
    public boolean isAbout(Path file) {
        return message.startsWith(file + ": ");
    }

    /** Returns whether the message includes the path of a file. */
    public boolean namesFile(String path) {
        return message.contains(path);
    }

    /** Returns the messages of the errors in a list of problems, in order. */
    public static List<String> errorsOf(List<Problem> problems) {
        return problems.stream().filter(Problem::isError).map(Problem::message).toList();
    }
}
