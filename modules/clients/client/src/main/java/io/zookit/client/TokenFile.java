package io.zookit.client;

import io.zookit.model.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file with a token that another process renews, such as a projected service account token of Kubernetes. A
 * {@link Client} uses one if {@link ClientOptions#TOKEN_FILE} is set. Thread-safe.
 */
public final class TokenFile {
    /** The option with which the command-line tools name the file. */
    public static final String OPTION = "--token-file";

    /** The environment variable that holds the default of {@link #OPTION}. */
    public static final String VARIABLE = "ZK_TOKEN_FILE";

    /** The help text of {@link #OPTION}. */
    public static final String DESCRIPTION =
            "A file with a token for the scheme jwt, which is read again when it changes. Default: " + VARIABLE + ".";

    static final int BYTES_MAX = 64 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(TokenFile.class);
    private static final long POLL_MILLIS = 500;

    private final Path file;
    private final String scheme;
    private byte[] token;

    /** The result of the previous read, or {@code null} if it failed. */
    private byte @Nullable [] lastRead;

    private TokenFile(Path file, String scheme, byte[] token) {
        this.file = file;
        this.scheme = scheme;
        this.token = token;
        this.lastRead = token;
    }

    /**
     * Reads the file that client properties name, if they name one.
     *
     * @throws IllegalArgumentException if the file is unreadable, empty or larger than 64 KiB, or the scheme is blank
     */
    public static Optional<TokenFile> of(Map<String, String> properties) {
        String name = properties.getOrDefault(ClientOptions.TOKEN_FILE, "");
        String scheme =
                properties.getOrDefault(ClientOptions.TOKEN_SCHEME, "jwt").strip();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        if (scheme.isEmpty()) {
            throw new IllegalArgumentException("The scheme of the token file is empty");
        }
        try {
            return Optional.of(new TokenFile(Path.of(name), scheme, read(Path.of(name))));
        } catch (IOException | InvalidPathException unusable) {
            // A JSON Web Token in place of the file name must not reach a log.
            throw new IllegalArgumentException(
                    name.startsWith("eyJ")
                            ? "Expected the name of a token file, but got a token"
                            : "Cannot read the token file " + name + ": " + unusable);
        }
    }

    /**
     * Returns client properties with a token file.
     *
     * @param file {@code null} or empty to leave the properties unchanged
     */
    public static Map<String, String> apply(Map<String, String> properties, @Nullable String file) {
        Map<String, String> applied = new HashMap<>(properties);
        if (file != null && !file.isEmpty()) {
            applied.put(ClientOptions.TOKEN_FILE, file);
        }
        return applied;
    }

    /** Opens the file by name each time, because Kubernetes replaces a symbolic link to renew it. */
    private static byte[] read(Path file) throws IOException {
        String text = TextFiles.read(Files.newInputStream(file), StandardCharsets.ISO_8859_1);
        if (text.length() > BYTES_MAX) {
            throw new IOException("it exceeds " + BYTES_MAX + " bytes");
        }
        if (text.isBlank()) {
            throw new IOException("it is empty");
        }
        return text.strip().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the scheme in which the token is sent. */
    public String scheme() {
        return scheme;
    }

    /** Returns the current token, without surrounding white space. */
    public synchronized byte[] token() {
        return token.clone();
    }

    /**
     * Reads the file twice per second, until the calling thread is interrupted. While the file is unusable, the previous
     * token stays in use.
     *
     * @param renewed receives each new token on the calling thread
     */
    public void watch(Consumer<byte[]> renewed) {
        try {
            while (true) {
                Thread.sleep(POLL_MILLIS);
                if (poll()) {
                    renewed.accept(token());
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reads the file, and returns whether the token has changed. Two consecutive reads must agree, because a server
     * would end the session for a partly written token.
     */
    synchronized boolean poll() {
        byte[] previous = lastRead;
        try {
            byte[] content = read(file);
            lastRead = content;
            if (Arrays.equals(content, token) || !Arrays.equals(content, previous)) {
                return false;
            }
            token = content;
            LOG.debug("Using the renewed token in {}", file);
            return true;
        } catch (IOException unusable) {
            if (previous != null && !Thread.currentThread().isInterrupted()) {
                LOG.warn("Cannot read the token file {}: {}. Keeping the previous token", file, unusable.toString());
            }
            lastRead = null;
            return false;
        }
    }
}
