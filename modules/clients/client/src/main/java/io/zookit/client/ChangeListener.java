package io.zookit.client;

/** Receives the changes of a {@link ChangeStream} on the client's callback thread. */
public interface ChangeListener {
    /**
     * Called when a znode was created or deleted, or its data was set. Changes arrive in zxid order, except between {@link #missed} and
     * {@link #upToDate}, where they arrive in tree order and a deletion has the zxid {@link WatchEvent#NO_ZXID}.
     *
     * <p>A stream opened with {@link Client#changesSince} does not know which znodes the listener holds. After
     * {@link #missed} it therefore reports {@link WatchEvent.Type#CHILDREN_CHANGED} for each znode that may have lost
     * children: the listener must then list that znode's children and drop the subtrees that are gone. The stream may
     * also report the creation of a znode that replaces one the listener holds, or the deletion of the stream's root
     * znode if that znode does not exist.
     */
    void changed(WatchEvent change);

    /**
     * Called when the server cannot replay the changes after a zxid. The stream reads the subtree instead and reports the differences as changes,
     * followed by {@link #upToDate}. Intermediate states are lost: a znode that was created and deleted again, or all but the last of several writes.
     *
     * <p>If the zxid is not part of the ensemble's history, as after a restore from a backup, every znode is reported
     * as created. {@link ChangeStream#zxid} is then negative from this call until {@link #upToDate}, and afterwards may
     * be lower than it was before this call.
     *
     * @param afterZxid the position of the stream before this call
     */
    void missed(long afterZxid);

    /** Called when all changes up to a zxid have been delivered: after the stream has started, and after each reconnect. */
    default void upToDate(long zxid) {}

    /** Called when the stream ends because the session has ended or the server has rejected a request. */
    default void ended(ClientException why) {}
}
