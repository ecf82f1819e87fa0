package io.zookit.server;

import io.zookit.wire.ProductVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/** The version strings that the server reports. */
final class ServerVersion {
    /**
     * The ZooKeeper release whose protocols and commands are implemented. Clients and tools read it as the server's
     * version.
     */
    static final String PROTOCOL = "3.9.6";

    private static final DateTimeFormatter BUILT_ON =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT);

    private ServerVersion() {}

    /** Returns the standard output of {@code zkServer.sh version}. As in ZooKeeper's line, the number is the fourth word, after "version". */
    static String line() {
        return "Zookit server, version " + number();
    }

    private static String number() {
        return PROTOCOL + "-zookit-" + ProductVersion.get();
    }

    /** Names the commit of the sources, for the log and {@code zkServer.sh version}. */
    static String revision() {
        return revision(read("revision.properties"));
    }

    static String revision(Properties recorded) {
        return "Built from commit " + commit(recorded).orElse("unknown");
    }

    /** Returns the commit of the sources, if it is known. */
    static Optional<String> commit() {
        return commit(read("revision.properties"));
    }

    private static Optional<String> commit(Properties recorded) {
        // A build without Git metadata leaves a placeholder.
        return Optional.of(recorded.getProperty("commit", ""))
                .filter(commit -> !commit.isEmpty() && !commit.startsWith("$"));
    }

    /**
     * Returns the text that follows {@code Zookeeper version:}, in Apache ZooKeeper's format. Monitoring tools parse
     * the version up to the comma and the date after {@code built on}.
     */
    static String text() {
        return number() + ", built on " + BUILT_ON.format(builtAt().atOffset(ZoneOffset.UTC));
    }

    private static Instant builtAt() {
        return Instant.parse(Objects.requireNonNull(read("build.properties").getProperty("builtAt"), "builtAt"));
    }

    private static Properties read(String resource) {
        Properties properties = new Properties();
        try (InputStream file = ServerVersion.class.getResourceAsStream(resource)) {
            if (file == null) {
                throw new IllegalStateException(resource + " is missing beside " + ServerVersion.class);
            }
            properties.load(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(resource + " cannot be read", unreadable);
        }
        return properties;
    }
}
