package io.zookit.client;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Stat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One operation of a multi, which applies its operations atomically. */
public sealed interface Change {
    /** Returns the path of the znode. */
    String path();

    /**
     * Creates a znode.
     *
     * @param path the path; for a sequential znode, the prefix of the sequence number
     * @param ttlMillis the time to live; ignored unless the mode has a TTL
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Create(String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis)
            implements Change {
        /** Creates a persistent znode with the client's {@linkplain ClientOptions#DEFAULT_ACL default ACL}. */
        public Create(String path, byte @Nullable [] data) {
            this(path, data, CreateMode.PERSISTENT, DefaultAcl.OMITTED, 0);
        }
    }

    /**
     * Sets the data of a znode.
     *
     * @param version the expected version, or {@link Client#ANY_VERSION}
     */
    @SuppressWarnings("ArrayRecordComponent")
    record SetData(String path, byte @Nullable [] data, int version) implements Change {
        /** Sets the data regardless of the version. */
        public SetData(String path, byte @Nullable [] data) {
            this(path, data, Client.ANY_VERSION);
        }
    }

    /**
     * Deletes a znode.
     *
     * @param version the expected version, or {@link Client#ANY_VERSION}
     */
    record Delete(String path, int version) implements Change {
        /** Deletes the znode regardless of its version. */
        public Delete(String path) {
            this(path, Client.ANY_VERSION);
        }
    }

    /**
     * Fails the multi unless a znode exists with the expected version. Changes nothing.
     *
     * @param version the expected version, or {@link Client#ANY_VERSION}
     */
    record Check(String path, int version) implements Change {}

    /**
     * The result of one operation.
     *
     * @param path the path of the znode, including the sequence number if it is sequential
     * @param stat the znode's stat, or {@code null} if the server returns none. Apache ZooKeeper 3.4 returns none for a
     *     create, and no server returns one for {@link Delete} or {@link Check}
     */
    record Result(String path, @Nullable Stat stat) {}
}
