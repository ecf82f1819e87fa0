package io.zookit.backup;

import io.zookit.client.AccessList;
import io.zookit.client.DataTogether;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which a backup reads from the servers. Responses arrive on one thread in request order, and
 * each watch event precedes any response that reflects its change. If a request fails with an error other than NO_NODE,
 * the implementation aborts the backup instead of delivering a response.
 */
interface BackupSource {
    /**
     * The maximum total path length, in characters, of a {@link #multiRead} request with several paths. Encoded as
     * UTF-8, such a request stays below the default jute.maxbuffer.
     */
    int MULTI_READ_PATH_CHARS_MAX = 256 * 1024;
    /** No more requests are sent while the paths of pending ones have this total length. */
    int PENDING_PATH_CHARS_MAX = 1024 * 1024;

    /** Receives a response. */
    interface Callback<T> {
        /**
         * @param value {@code null} if the znode does not exist
         */
        void take(@Nullable T value);
    }

    /**
     * The children of a znode, or one page of them.
     *
     * @param stats the stat of every child, or empty if the server did not return them. If the server returned stats,
     *     every child is readable
     * @param cursor the position of the next page, or an empty string after the last one
     */
    record Listing(Collection<String> names, Map<String, Stat> stats, String cursor) {
        /** Returns the names without those that are known to be ephemeral. */
        Iterator<String> withoutEphemerals() {
            return names.stream()
                    .filter(name -> {
                        Stat stat = stats.get(name);
                        return stat == null || !EphemeralOwner.isSession(stat.ephemeralOwner());
                    })
                    .toList()
                    .iterator();
        }
    }

    void accessList(String path, Callback<AccessList> answer);

    /**
     * Lists the children of a znode. Unlike the other responses, this one may arrive out of order, and after the events of later changes. A child
     * that exists throughout is in exactly one page. Any other is in at most one, and has an event.
     *
     * @param expected the number of children in a recent stat
     * @param cursor that of the previous page, or an empty string for the first one
     */
    void children(String path, int expected, String cursor, Callback<Listing> answer);

    void stat(String path, Callback<Stat> answer);

    /** Reads several znodes as of one zxid. The only possible error for an individual znode is NO_NODE. */
    void multiRead(List<String> paths, Callback<DataTogether> answer);
}
