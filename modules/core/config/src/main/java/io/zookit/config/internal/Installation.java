package io.zookit.config.internal;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;

/** Finds the top directory of an unpacked distribution. */
public final class Installation {
    private Installation() {}

    /** Returns the installation that has a file in one of its directories, such as {@code conf} or {@code lib}. */
    public static Optional<Path> containing(Path file) {
        return Optional.of(file.resolveSibling("..").normalize())
                .filter(home -> Files.isRegularFile(home.resolve("bin/zkServer.sh")));
    }

    /** Returns the installation whose code is running, or empty in an application that embeds the server. */
    public static Optional<Path> running() {
        return Optional.ofNullable(Installation.class.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .filter(url -> url.getProtocol().equals("file"))
                .flatMap(Installation::path)
                .flatMap(Installation::containing);
    }

    private static Optional<Path> path(URL url) {
        try {
            return Optional.of(Path.of(url.toURI()));
        } catch (URISyntaxException unescaped) {
            return Optional.empty();
        }
    }
}
