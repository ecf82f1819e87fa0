package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read.
 *
 * @param value {@code null} if the read failed, or for a znode without data
 */
public record Reply<T>(
        String path, ErrorCode error, @Nullable T value) {
    /** Returns the value, or {@code null} if the znode does not exist. Any other error is a {@link SubtreeException}. */
    public @Nullable T unlessMissing() {
        if (error != ErrorCode.OK && error != ErrorCode.NO_NODE) {
            throw new SubtreeException(error, path);
        }
        return value;
    }

    /** Like {@link #unlessMissing}, but also returns {@code null} if an ACL denies the read. */
    public @Nullable T ifReadable() {
        return error == ErrorCode.NO_AUTH ? null : unlessMissing();
    }
}
