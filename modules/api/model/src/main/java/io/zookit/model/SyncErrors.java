package io.zookit.model;

import java.util.List;

/** Classifies the errors of a directory sync, for the server, its plugins and its tools. */
public final class SyncErrors {
    /** Java exposes an errno only as text. These are EINVAL, ENOTSUP (glibc and musl) and ENOSYS. */
    private static final List<String> UNSUPPORTED =
            List.of("Invalid argument", "Operation not supported", "Not supported", "Function not implemented");

    private SyncErrors() {}

    /** Returns whether a failure of {@code FileChannel.force} means that the volume cannot sync directories, rather than an I/O error. */
    public static boolean isUnsupported(Exception failure) {
        return UNSUPPORTED.stream().anyMatch(String.valueOf(failure.getMessage())::startsWith);
    }
}
