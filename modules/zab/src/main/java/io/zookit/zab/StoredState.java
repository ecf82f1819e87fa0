package io.zookit.zab;

/**
 * What a server found on its disk when it started.
 *
 * @param acceptedEpoch the newest epoch it has promised to, 0 for none
 * @param currentEpoch the epoch it last took part in, 0 for none. A crash may have left it behind the log, or, before a server's
 *     first start in an ensemble, unwritten: the node raises it (what is in the log of an epoch stands on that epoch's whole
 *     beginning, so this promises nothing new)
 * @param history the extent of its log
 * @param emptyVote whether the server votes if it has nothing
 * @param unsynced what is missing in its history: what was last saved by {@link ZabEffects#saveUnsynced}
 * @param committedZxid up to where it knows its history to be committed: what was last saved by {@link ZabEffects#saveCommitted}, or its
 *     newest snapshot if that is newer; {@link #UNMARKED} when neither was ever saved
 * @param origin the origin of its history, {@link HistoryOrigin#UNKNOWN} when it is not known
 * @param firstWriteZxid an upper bound for the first client write in its history, see {@link FirstWrite}
 */
public record StoredState(
        long acceptedEpoch,
        long currentEpoch,
        History history,
        EmptyVote emptyVote,
        Unsynced unsynced,
        long committedZxid,
        long origin,
        long firstWriteZxid) {
    /** The data is of a server that did not save what it knew to be committed. */
    public static final long UNMARKED = -1;

    /** A server whose history, unless it is empty, is assumed to hold client writes. */
    public StoredState(
            long acceptedEpoch,
            long currentEpoch,
            History history,
            EmptyVote emptyVote,
            Unsynced unsynced,
            long committedZxid,
            long origin) {
        this(
                acceptedEpoch,
                currentEpoch,
                history,
                emptyVote,
                unsynced,
                committedZxid,
                origin,
                history.lastZxid() == 0 ? FirstWrite.NO_ZXID : FirstWrite.UNKNOWN_ZXID);
    }

    /** A server that has not heard of any commit. */
    public StoredState(long acceptedEpoch, long currentEpoch, History history, EmptyVote emptyVote, Unsynced unsynced) {
        this(acceptedEpoch, currentEpoch, history, emptyVote, unsynced, 0, HistoryOrigin.UNKNOWN);
    }

    /** A server that has no synchronisation behind it that was not completed. */
    public StoredState(long acceptedEpoch, long currentEpoch, History history, EmptyVote emptyVote) {
        this(acceptedEpoch, currentEpoch, history, emptyVote, Unsynced.NO);
    }

    /** A server whose vote counts even if it has nothing. */
    public StoredState(long acceptedEpoch, long currentEpoch, History history) {
        this(acceptedEpoch, currentEpoch, history, EmptyVote.ALWAYS);
    }

    /** Whether the server votes at all before a leader has given it everything. */
    boolean votes() {
        return emptyVote == EmptyVote.ALWAYS
                || (unsynced != Unsynced.YES && (emptyVote != EmptyVote.NEVER || !isEmpty()));
    }

    /** Whether it leaves it to those who have a history to elect a leader. */
    boolean yields() {
        return emptyVote != EmptyVote.ALWAYS && (unsynced == Unsynced.YES || isEmpty());
    }

    /**
     * The newest transaction that this server knows to be committed. The log says so of all epochs but its newest one: an epoch has a
     * transaction only if a quorum had everything before it. Data without a mark was written by a server that may have heard of commits;
     * of that, the first transaction counts, so that it is never taken for nothing.
     */
    long floor() {
        long decided = history.decidedZxid();
        return committedZxid == UNMARKED
                ? Math.max(decided, history.firstZxid())
                : Math.max(decided, Math.min(committedZxid, history.lastZxid()));
    }

    private boolean isEmpty() {
        return currentEpoch == 0 && history.lastZxid() == 0;
    }

    /** A server that was never started. */
    public static StoredState empty() {
        return new StoredState(0, 0, History.EMPTY);
    }
}
