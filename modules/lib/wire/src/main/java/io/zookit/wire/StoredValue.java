package io.zookit.wire;

/**
 * The small values that a server stores beside its log, in the order in which it reads them. Each row gives the key, the servers that
 * cannot use their data if the value is damaged, and the commands that copy it to new data. The codec is in {@link #isWellFormed}. A
 * repair derives its values in {@link MemberRecord#withoutHistory}. Both switch over all rows, so a new value does not compile without those decisions.
 */
public enum StoredValue {
    /** The latest epoch in which the member has taken part. The keys of both epochs are Apache ZooKeeper's file names. */
    CURRENT_EPOCH("currentEpoch", NeededBy.MEMBER, CopiedBy.CONVERSION),
    /** The {@link CommitMark}. Data without it was written by a server that does not record commits. */
    COMMITTED("committed", NeededBy.MEMBER, CopiedBy.CONVERSION),
    /** The sync mark, {@link Unsynced}. */
    UNSYNCED("unsynced", NeededBy.MEMBER, CopiedBy.CONVERSION),
    /** The {@link Fork}. */
    FORKED("forked", NeededBy.MEMBER, CopiedBy.CONVERSION),
    /** The {@link Branches}. */
    BRANCHES("branches", NeededBy.NONE, CopiedBy.CONVERSION),
    /** The {@link EpochIds}. They apply only beside the snapshot that the value names, which a conversion replaces. */
    EPOCH_IDS("epochIds", NeededBy.NONE, CopiedBy.NONE),
    /** Without its membership, a member might not find the others, or might lead alone. */
    MEMBERSHIP("membership", NeededBy.MEMBER_WITHOUT_COPY, CopiedBy.CONVERSION),
    MEMBERSHIP_COPY("membershipCopy", NeededBy.NONE, CopiedBy.CONVERSION),
    /** The zxid, in hexadecimal, up to which the log has no reconfiguration newer than the stored membership. */
    MEMBERSHIP_SETTLED("membershipSettled", NeededBy.NONE, CopiedBy.NONE),
    /** The {@link DurablePosition}. */
    POSITION("durablePosition", NeededBy.NONE, CopiedBy.CONVERSION),
    SESSION_SECRET("sessionSecret", NeededBy.STANDALONE, CopiedBy.CONVERSION_AND_REBUILD),
    /** The {@link AdmissionState}. A member that has lost it receives it again, before any data. */
    ADMISSION("admission", NeededBy.NONE, CopiedBy.CONVERSION_AND_REBUILD),

    VOTER_LIMITS("voterLimits", NeededBy.NONE, CopiedBy.CONVERSION),
    CLIENT_DEMAND("clientDemand", NeededBy.NONE, CopiedBy.CONVERSION),
    /** The latest epoch promised to a leader. It is read last, so that it is never behind the other values of a running server. */
    ACCEPTED_EPOCH("acceptedEpoch", NeededBy.MEMBER, CopiedBy.CONVERSION);

    /** The servers that lose their state with a value. */
    public enum NeededBy {
        MEMBER,
        MEMBER_WITHOUT_COPY,
        STANDALONE,
        NONE
    }

    private enum CopiedBy {
        CONVERSION,
        CONVERSION_AND_REBUILD,
        NONE
    }

    private final String key;
    private final NeededBy neededBy;
    private final CopiedBy copiedBy;

    StoredValue(String key, NeededBy neededBy, CopiedBy copiedBy) {
        this.key = key;
        this.neededBy = neededBy;
        this.copiedBy = copiedBy;
    }

    /** Returns the name under which a storage keeps the value. */
    public String key() {
        return key;
    }

    public NeededBy neededBy() {
        return neededBy;
    }

    /** Returns whether a conversion copies the value. */
    public boolean survivesConversion() {
        return copiedBy != CopiedBy.NONE;
    }

    /** Returns whether {@code salvage} and {@code force-quorum} copy the value. */
    public boolean survivesRebuild() {
        return copiedBy == CopiedBy.CONVERSION_AND_REBUILD;
    }

    /** Returns whether the value's reader accepts a text, which has no surrounding white space. */
    public boolean isWellFormed(String text) {
        return switch (this) {
            case ACCEPTED_EPOCH, CURRENT_EPOCH -> text.matches("[0-9]{1,10}");
            case COMMITTED -> CommitMark.parse(text).isPresent();
            case MEMBERSHIP, MEMBERSHIP_COPY -> isMembership(text);
            case UNSYNCED,
                    FORKED,
                    BRANCHES,
                    EPOCH_IDS,
                    MEMBERSHIP_SETTLED,
                    POSITION,
                    SESSION_SECRET,
                    ADMISSION,
                    VOTER_LIMITS,
                    CLIENT_DEMAND -> true;
        };
    }

    private static boolean isMembership(String text) {
        try {
            var unusedComments = KnownMemberships.parseStored(text);
            var unusedLines = MembershipText.parse(text);
            return true;
        } catch (MembershipFormatException malformed) {
            return false;
        }
    }
}
