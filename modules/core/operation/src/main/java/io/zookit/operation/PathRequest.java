package io.zookit.operation;

import io.zookit.wire.JuteReader;
import org.jspecify.annotations.Nullable;

/**
 * The request of most reads: a path and a watch flag.
 *
 * @param path the path as the client sent it; it is only used for lookups, so it needs no validation
 * @param watch whether to set a one-shot watch
 * @param cursor the cursor of a {@link io.zookit.wire.ChildPageRequest}, or {@code null} for any other read
 */
record PathRequest(
        @Nullable String path, boolean watch, @Nullable String cursor) implements RequestBody {
    PathRequest(@Nullable String path, boolean watch) {
        this(path, watch, null);
    }

    @Override
    public @Nullable String znode() {
        return path;
    }

    /** Decodes a path followed by a watch flag. */
    static PathRequest readWithWatch(JuteReader body) {
        return new PathRequest(body.readString(), body.readBoolean());
    }

    /** Decodes a path without a watch flag. */
    static PathRequest read(JuteReader body) {
        return new PathRequest(body.readString(), false);
    }
}
