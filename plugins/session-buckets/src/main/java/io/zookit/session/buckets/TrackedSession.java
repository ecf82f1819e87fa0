package io.zookit.session.buckets;

import org.jspecify.annotations.Nullable;

/** A session as a node in the linked list of a bucket. */
final class TrackedSession {
    final long id;

    /** The bucket that contains this session. Modified only by {@link Bucket}. */
    @Nullable
    Bucket bucket;

    @Nullable
    TrackedSession previous;

    @Nullable
    TrackedSession next;

    TrackedSession(long id) {
        this.id = id;
    }
}
