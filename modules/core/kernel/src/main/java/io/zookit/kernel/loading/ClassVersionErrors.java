package io.zookit.kernel.loading;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Explains failures caused by classes that were compiled for a newer Java release than the running one. */
final class ClassVersionErrors {
    /** Matches the JVM's error messages, both for a module descriptor and for an ordinary class. */
    private static final Pattern VERSION =
            Pattern.compile("(?:Unsupported major.minor|\\(class file) version (\\d+)\\.\\d+");
    /** The difference between a class file version and its Java release. For example, Java 25 has version 69. */
    private static final int BEFORE_JAVA_1 = 44;

    private ClassVersionErrors() {}

    /** Returns the name of the class that is too new, with which the JVM's message starts. */
    static String className(UnsupportedClassVersionError error) {
        String message = String.valueOf(error.getMessage());
        return message.substring(0, Math.max(0, message.indexOf(' '))).replace('/', '.');
    }

    /**
     * Explains a failure to read a class.
     *
     * @param message the JVM's error message
     * @return a clause with the cause and a sentence with the remedy, or empty if the class file version is not the
     *     cause
     */
    static Optional<String> newerJava(@Nullable String message) {
        Matcher version = VERSION.matcher(String.valueOf(message));
        if (!version.find()) {
            return Optional.empty();
        }
        int theirs = Integer.parseInt(version.group(1)) - BEFORE_JAVA_1;
        int ours = Runtime.version().feature();
        return Optional.of("was compiled for Java " + theirs + ", and the server runs on Java " + ours
                + ". Compile it for Java " + ours + " (javac --release " + ours + "), or start the server with Java "
                + theirs + ".");
    }
}
