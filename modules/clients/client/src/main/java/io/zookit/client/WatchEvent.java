package io.zookit.client;

/**
 * A notification to a watcher: a znode has changed, or the watch is gone, because this client has removed it or a long-lived
 * client has replaced its session.
 *
 * @param type the kind of event
 * @param path the path of the znode, without the chroot
 * @param zxid the transaction that caused the event, or {@link #NO_ZXID} if the server does not send it
 */
public record WatchEvent(Type type, String path, long zxid) {
    /** The zxid of an event whose transaction is unknown. */
    public static final long NO_ZXID = -1;

    /** The kinds of events for znodes and watches. */
    public enum Type {
        CREATED(1),
        DELETED(2),
        DATA_CHANGED(3),
        CHILDREN_CHANGED(4),
        DATA_WATCH_REMOVED(5),
        CHILD_WATCH_REMOVED(6),
        PERSISTENT_WATCH_REMOVED(7);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        static Type ofCode(int code) {
            for (Type type : values()) {
                if (type.code == code) {
                    return type;
                }
            }
            throw new IllegalArgumentException("unknown event type " + code);
        }
    }
}
