package io.zookit.server.local;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Addresses a Unix domain socket whose path may exceed the limit of about 100 bytes, through a temporary link. */
final class SocketAddresses {
    private static final int PATH_BYTES_MAX = 100;

    /** Binds or connects. */
    interface Use<T> {
        T apply(UnixDomainSocketAddress address) throws IOException;
    }

    private SocketAddresses() {}

    static <T> T use(Path file, Use<T> use) throws IOException {
        Path absolute = file.toAbsolutePath();
        if (absolute.toString().getBytes(StandardCharsets.UTF_8).length <= PATH_BYTES_MAX) {
            return use.apply(UnixDomainSocketAddress.of(absolute));
        }
        Path temporary = Files.createTempDirectory("zk");
        Path link = temporary.resolve("d");
        try {
            Files.createSymbolicLink(link, Objects.requireNonNull(absolute.getParent()));
            return use.apply(UnixDomainSocketAddress.of(link.resolve(Objects.requireNonNull(absolute.getFileName()))));
        } finally {
            Files.deleteIfExists(link);
            Files.delete(temporary);
        }
    }
}
