package io.zookit.kernel.settings;

import io.zookit.config.Config;
import io.zookit.config.internal.Installation;
import io.zookit.config.keys.BasicKey;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves the relative paths below {@code conf/} in a plugin's settings. A file that is missing in the working directory is taken from
 * the installation. Thread-safe.
 */
final class ConfPaths {
    private static final Path CONF = Path.of("conf");

    private final Config config;

    /** A path keeps its first location, so that a reload fails for a deleted file instead of reading another one. */
    private final Map<String, String> found = new ConcurrentHashMap<>();

    ConfPaths(Config config) {
        this.config = config;
    }

    /** Returns the absolute path of the installation's file if the fallback applies, and otherwise the value itself. */
    String resolve(String value) {
        if (isBelowConf(value)) {
            find(value).ifPresent(location -> found.putIfAbsent(value, location));
        }
        return found.getOrDefault(value, value);
    }

    private static boolean isBelowConf(String value) {
        try {
            Path path = Path.of(value).normalize();
            return path.startsWith(CONF) && path.getNameCount() > 1;
        } catch (InvalidPathException noPath) {
            return false;
        }
    }

    private Optional<String> find(String value) {
        // A dangling link, or a conf/ that this user cannot read, must fail in the plugin.
        if (Files.isDirectory(CONF) && !Files.notExists(Path.of(value), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.of(value);
        }
        return installation()
                .map(home -> home.resolve(value).normalize())
                .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
                .map(Path::toString);
    }

    /** Returns the installation that contains the configuration file, or else the one that is running. */
    private Optional<Path> installation() {
        return BasicKey.CONFIG_FILE
                .text(config)
                .flatMap(file -> Installation.containing(Path.of(file)))
                .or(Installation::running);
    }
}
