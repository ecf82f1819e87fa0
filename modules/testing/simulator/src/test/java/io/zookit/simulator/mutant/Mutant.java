package io.zookit.simulator.mutant;

/** A bug that is injected by editing production classes, to verify that the checkers detect it. */
public enum Mutant {
    // The disk.

    /** A transaction is reported as logged before it is synced. */
    APPENDED_WITHOUT_SYNC,
    /** The epochs are replaced by a file that was not synced. */
    EPOCHS_WITHOUT_SYNC,
    /** The epochs are replaced, and the directory is not synced. */
    EPOCHS_WITHOUT_DIRECTORY_SYNC,
    /** A learner enters an epoch before it has the epoch's initial history. */
    EPOCHS_BEFORE_HISTORY,
    /** The accepted epoch is never written. */
    ACCEPTED_EPOCH_NOT_SAVED,
    /** A restarted server uses its current epoch in place of its accepted epoch. */
    ACCEPTED_EPOCH_FORGOTTEN_AT_RESTART,
    /** A new log segment is written before its directory entry is synced. */
    NEW_SEGMENT_WITHOUT_DIRECTORY_SYNC,
    /** A truncation is reported before it is durable. */
    TRUNCATION_WITHOUT_SYNC,
    /** A truncation keeps the segments after the truncated one. */
    TRUNCATION_KEEPS_LATER_SEGMENTS,
    /** A truncation is reported but not performed. */
    TRUNCATION_NOT_DONE,
    /** A truncation removes one transaction too many. */
    TRUNCATION_CUTS_ONE_TOO_MANY,
    /** A snapshot is reported as complete before it is synced. */
    SNAPSHOT_WITHOUT_SYNC,
    /** A torn record at the end of the log is not removed. */
    RECOVERY_LEAVES_THE_TORN_TAIL,
    /** A torn record is skipped, and the log continues with the next record. */
    RECOVERY_SKIPS_A_TORN_RECORD,
    /** A corrupt record in the middle of the log is treated as a torn tail. */
    DAMAGE_TAKEN_FOR_A_TORN_TAIL,
    /** Record checksums are not verified. */
    CHECKSUMS_NOT_LOOKED_AT,
    /** A failed sync is retried, and the success of the retry is trusted. */
    FAILED_SYNC_TRIED_AGAIN,
    /** A failed write is silently ignored. */
    FAILED_WRITE_IGNORED,
    /**
     * A gap in the log, which a leader's snapshot covers, is treated as contiguous history that can be sent to a
     * learner.
     */
    HOLE_TAKEN_FOR_HISTORY,
    /** A server releases the lock on a directory that it is still using. */
    DIRECTORY_LOCK_GIVEN_AWAY,
    /** After a crash, a wiped server that is only partly synchronized votes as if it had all data. */
    UNSYNCED_NOT_NOTED,
    /** A wiped server leads again, because its former followers still report it as their leader. */
    ABSTAINING_MEMBER_LEADS,

    /** A server forgets at a restart how much of its history is committed. */
    COMMIT_FLOOR_FORGOTTEN,

    // Messages between a leader and its learners.

    /** A leader continues to send its log to a learner after the next transactions have been purged. */
    PURGE_NOT_NOTICED,
    /** A transaction is left out of a synchronization. */
    SYNC_LEAVES_OUT_A_TRANSACTION,
    /** The snapshot sent to a learner lacks the last transaction that its zxid covers. */
    SNAPSHOT_TOO_OLD_FOR_ITS_NAME,
    /** A leader treats its proposals as acknowledged as soon as they are sent. */
    ACKNOWLEDGED_AS_SOON_AS_SENT,
    /** A reconfiguration is committed by a quorum of the new membership only. */
    RECONFIGURATION_COUNTED_BY_NEW_MEMBERS,
    /** A leader that a reconfiguration has removed does not step down. */
    REMOVED_LEADER_GOES_ON,
    /** Disconnected voters are counted toward the quorum. */
    QUORUM_TOO_SMALL,
    /** A learner acknowledges NEWLEADER before it has the history. */
    NEW_LEADER_ANSWERED_AT_ONCE,
    /** A learner reports a shorter history than it has. */
    LEARNER_UNDERSTATES_ITS_HISTORY,
    /** A commit is sent ahead of its proposal. */
    COMMIT_OVERTAKES_PROPOSAL,
    /** A learner is allowed to serve before it has acknowledged the history. */
    UP_TO_DATE_WITH_NEW_LEADER,
    /** A leader does not step down when its log is stalled. */
    STUCK_LOG_CALLED_ALIVE,
    /** A leader that loses one election link starts an election, which closes all links with learners. */
    LOST_ELECTION_LINK_ENDS_ALL,
    /** The link to a former leader stays open. */
    LINK_OF_FORMER_LEADER_KEPT,
    /** A learner treats an interrupted snapshot as complete. */
    BROKEN_SNAPSHOT_BELIEVED,

    // The recipes and the lease.

    /** The client renews its lease whenever it receives a frame. */
    LEASE_COUNTED_FROM_RECEIPT,
    /** A lock or a leadership is still certain after it was released. */
    LOCK_CERTAIN_AFTER_CLOSE,
    /** The znode of a lock has a name that other libraries do not recognize. */
    LOCK_HIDDEN_FROM_OTHER_LIBRARIES,
    /** A shared lock does not wait for the writers of other libraries. */
    READER_IGNORES_FOREIGN_WRITERS,
    /** All holders have the same fencing token. */
    TOKEN_DOES_NOT_INCREASE,
    /** A put returns normally when the sequential name of its item exists. */
    PUT_TAKES_ANY_EXISTING_ZNODE_FOR_ITS_OWN,
    /** A consumer that has released an item can complete it under the claim of the next consumer. */
    DONE_AFTER_CLOSE_DELETES_ANOTHER_CLAIM,
    /** A recipe sends an oversized request forever. */
    RETRIES_WITHOUT_LIMIT,
    /** A listener receives its first value on the subscribing thread, concurrently with the second. */
    LISTENER_CALLED_DURING_ITS_FIRST_CALL,
    /** After a lost response, publish mistakes another client's equal update for its own. */
    PUBLISH_TAKES_AN_EQUAL_WRITE_FOR_ITS_OWN,

    // The replicated state.

    /** The state is kept as it is when the log was truncated. */
    TRUNCATION_KEEPS_MEMORY,
    /** All servers log a transaction with different bytes than were proposed. */
    LOGGED_OTHERWISE_THAN_PROPOSED,
    /** Transactions are applied when they are logged, not when they are committed. */
    APPLIED_BEFORE_COMMIT,
    /** One of many transactions is not applied. */
    APPLY_SKIPS_ONE,
    /** The first half of a failed multi is kept. */
    FAILED_MULTI_HALF_DONE,
    /** Ephemerals outlive their session. */
    EPHEMERALS_OUTLIVE_THEIR_SESSION,
    /** A server that loads a snapshot grants all permissions to every client. */
    ACLS_LOST_BY_SNAPSHOTS,
    /** Snapshots include uncommitted transactions. */
    SNAPSHOT_OF_UNCOMMITTED_STATE,
    /** A snapshot is completed before the log has reached its zxid. */
    SNAPSHOT_AHEAD_OF_THE_LOG,

    // Clients.

    /** A write gets its response as soon as it is proposed. */
    ANSWERED_BEFORE_COMMIT,
    /** A read does not wait for the writes of the same session before it. */
    READ_OVERTAKES_WRITE,
    /** A sync completes without a request to the leader. */
    SYNC_ANSWERED_AT_ONCE,
    /** A leader completes a sync without confirming that it is still the leader. */
    SYNC_WITHOUT_A_QUORUM,
    /** A client can resume on a server that is behind the client's last seen zxid. */
    CLIENT_TAKEN_BACK_IN_TIME,
    /** A write that a former leader left undecided is never retried, although its client is waiting. */
    WRITE_FORGOTTEN_BY_AN_ELECTION,
    /** A member ignores that a session has moved, keeps the old connection across an election and retries its writes. */
    OLD_WRITE_RETRIED_AFTER_A_MOVE,
    /** The leader responds to a client that has moved to it while writes of the old connection are still uncommitted. */
    MOVE_TO_THE_LEADER_WITHOUT_A_BARRIER,
    /** The leader accepts writes from a member that the session has left. */
    WRITE_ACCEPTED_FROM_A_FORMER_OWNER,
    /** A write is applied while earlier reads of its session still wait behind a sync. */
    READ_BEHIND_A_SYNC_SEES_A_LATER_WRITE,
    /** A member responds to its clients whether or not the leader has renewed their sessions. */
    RESPONSE_WITHOUT_A_LEASE,
    /** A leader renews leases without checking that it still has a quorum. */
    LEASE_WITHOUT_A_QUORUM,
    /** The request of a follower confirms the leader, even if both together are no quorum. */
    ANY_FOLLOWER_CONFIRMS_THE_LEADER,
    /** In an epoch without transactions, the acknowledgements of NEWLEADER count as those of a proposal after a sync. */
    ACK_OF_NEWLEADER_CONFIRMS_A_SYNC,
    /** Members keep a history that holds only sessions, and lock out the member with the data. */
    SESSIONS_OUTRANK_DATA,
    /** A follower expires sessions itself, based only on the activity that it has seen. */
    FOLLOWER_EXPIRES_SESSIONS,
    /** A new leader does not restart the session timeouts. */
    EXPIRY_NOT_RESTARTED_BY_NEW_LEADER,
    /** A watch fires after the reply that shows the change. */
    WATCH_AFTER_REPLY,
    /** A watch fires again after it has fired. */
    WATCH_FIRES_TWICE,
    /** Watches outlive their client's connection. */
    WATCH_OUTLIVES_ITS_CONNECTION,
    /** A watch is forgotten. */
    WATCH_LOST,
    /**
     * The producer blocks inside the log's ring buffer while it is full, so the server stalls for as long as its disk
     * is slow.
     */
    LOG_SLOTS_CLAIMED_BY_BLOCKING,
    /** Unread responses are limited for each client, but not in total. */
    UNREAD_ANSWERS_WITHOUT_COMMON_BOUND,
    /**
     * A server does not detect that it has discarded old changes, so a reconnecting client is not notified that it
     * missed some.
     */
    CHANGES_FORGOTTEN_SILENTLY,
    /** A client that was disconnected in the middle of a transaction receives all its changes again. */
    CHANGES_OF_A_CUT_TRANSACTION_TOLD_TWICE,
    /** A change stream resumed from a zxid ahead of its server reports that it is up to date. */
    STREAM_AHEAD_OF_ITS_SERVER_GOES_LIVE,
    /** A change stream resumed at a lagging server starts over without a sync. */
    STREAM_TAKES_LAG_FOR_ANOTHER_HISTORY,
    /** A server replays changes after a zxid that its history has skipped. */
    CHANGES_REPLAYED_AFTER_A_SKIPPED_ZXID,
    /** Versions are not checked. */
    VERSION_IGNORED,
    /** The suffix of a sequential znode is the number of children. */
    SUFFIX_FROM_CHILD_COUNT,

    // ClickHouse Keeper's operations.

    /** A try-remove deletes a znode that has another version. */
    TRY_REMOVE_IGNORES_THE_VERSION,
    /** A filtered list does not set the requested watch. */
    FILTERED_LIST_SETS_NO_WATCH,
    /** A recursive remove does not see children whose creation is not yet committed. */
    RECURSIVE_REMOVE_MISSES_PROPOSED_CHILDREN,
    /** A follower forwards an extended write to a leader that lacks the plugin. */
    EXTENDED_WRITE_FORWARDED_TO_ANY_LEADER,

    // Availability, and ensembles with Apache members.
    /** A leader sends a commit ahead of its response to an earlier sync, which hangs an Apache learner. */
    COMMIT_OVERTAKES_SYNC,
    /** A leader sends an Apache follower one COMMIT for a batch of proposals. */
    CUMULATIVE_COMMIT_TO_APACHE,
    /** A follower sends an Apache leader one ACK for a batch of proposals. */
    CUMULATIVE_ACK_TO_APACHE,
    /** A leader rejects an unknown session ahead of its responses to earlier revalidations. */
    REJECTED_REVALIDATION_OVERTAKES,
    /** A learner attaches a resumed connection before it applies the move, which then closes that connection. */
    RESUMED_BEFORE_THE_MOVE_IS_APPLIED,
    /** Under an Apache leader, a write is matched with a transaction of another connection that used the same xid. */
    CLIENT_XID_FORWARDED_WITHOUT_FENCING,
    /** A member applies a committed transaction only once its own disk has it. */
    APPLY_WAITS_FOR_THE_LOCAL_DISK,
    /** The fsyncs of the commit floor delay those of the log. */
    COMMIT_FLOOR_SAVED_BY_THE_LOG_THREAD,
    /** A leader with a stalled disk steps down even if all other disks are stalled too. */
    STALLED_LEADER_ALWAYS_STEPS_DOWN,
    /** A learner treats the history of a leader without a quorum as committed. */
    REPLAY_COUNTS_AS_A_COMMIT,
    /** Commits never wait for a lagging member. */
    LAGGING_MEMBER_DROPPED_AT_ONCE,
    /** The requests of a connection that closes during an election stay charged. */
    CLOSED_CONNECTION_KEEPS_ITS_CHARGE,
    /** A member disconnects its clients although no other member serves. */
    CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE,
    /** A leader steps down although too many voters are down to replace it. */
    LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN,
    /** Every election ends all local sessions. */
    ELECTION_ENDS_LOCAL_SESSIONS,
    /** A new leader expires a session by the timeout that it had before it resumed with a longer one. */
    LONGER_TIMEOUT_NOT_LOGGED,
    /** A member stops if a connection closes while it waits for the writes of its session's previous connection. */
    BARRIER_OF_A_CLOSED_CONNECTION_RELEASED,
    /** A client that reconnects during the upgrade of its session reads before the writes of its previous connection. */
    RESUMED_DURING_AN_UPGRADE_WITHOUT_A_BARRIER,
    /** A member in read-only mode accepts a client that does not allow that mode. */
    READ_ONLY_MODE_ACCEPTS_ANY_CLIENT,

    // Moving sessions.
    /** A relay delivers the events of an interrupted transaction twice. */
    RELAY_REPEATS_DELIVERED_EVENTS,
    /** A relay assumes that an event is the last of its transaction. */
    RELAY_CURSOR_PASSES_A_PARTIAL_TRANSACTION,
    /** A relay does not restore watches. */
    RELAY_RESTORES_NO_WATCHES,
    /** A relay responds to pings itself. */
    RELAY_ANSWERS_PINGS,
    /** A move succeeds although the client has reconnected elsewhere. */
    MOVE_IGNORES_A_NEWER_CONNECTION,
    /** A member retains no outcomes, and executes resent writes again. */
    MOVE_EXECUTES_A_WRITE_AGAIN,
    /** A member does not send the events that a moved session has missed. */
    MOVE_REPLAYS_NO_EVENTS,
    /** A relay moves its session after a member has closed the connection deliberately. */
    RELAY_HIDES_A_DELIBERATE_CLOSE,
    /** A member accepts a forwarded client from any gateway. */
    UNTRUSTED_GATEWAY_FORWARDS_A_CLIENT,
    /** A member checks ACLs against the gateway instead of its client. */
    FORWARDED_CLIENT_HAS_THE_GATEWAYS_IDENTITY,
    /** A member executes a resent write although it may have discarded its outcome. */
    MOVE_TAKES_AN_UNKNOWN_WRITE_FOR_UNEXECUTED,
    /** A member responds to a resent read with the current state, although a later write was executed. */
    MOVE_REPEATS_A_READ_IN_THE_PRESENT,
    /** A relay disconnects its client after a refusal, although its member still has the session. */
    RELAY_GIVES_UP_A_USABLE_CONNECTION,
    /** A relay renews the session of a silent client. */
    RELAY_RENEWS_A_FROZEN_CLIENT,
    /** A relay holds a write back behind any read but getData and exists. */
    RELAY_SERIALIZES_WRITES_BEHIND_READS,
    /** A member replays from the cursor of the connect request, although the relay has kept reading since. */
    MOVE_IGNORES_THE_LATER_CURSOR,
    /** A repeated listing shows the present children. */
    MOVE_REPEATS_A_LISTING_IN_THE_PRESENT,
    /** A session moves to a member that lacks a protocol extension that the session uses. */
    MOVE_IGNORES_A_MISSING_EXTENSION,

    // Damage and repair.
    /** A server accepts a log that ends before a zxid that was durable. */
    LOG_NOT_COMPARED_WITH_THE_DURABLE_POSITION,

    /** A member with damaged data votes for itself. */
    DAMAGED_MEMBER_VOTES,
    /** A damaged member sets its data aside as soon as one server reports a leader. */
    SET_ASIDE_WITHOUT_A_QUORUM,
    /** A damaged member sets its data aside although a copy would not fit. */
    SET_ASIDE_WITHOUT_ROOM,
    /** A repair resets the accepted epoch. */
    REPAIR_LOSES_THE_ACCEPTED_EPOCH,
    /** A damaged member falls back to the configured membership. */
    REPAIR_LOSES_THE_MEMBERSHIP,
    /** A member that has set its data aside is treated as synchronized. */
    REPAIR_LEAVES_NO_SYNC_MARK,
    /** One member with another digest makes a member give up its data. */
    DIVERGENCE_DECIDED_WITHOUT_A_QUORUM,
    /** A leader ignores a quorum with another digest. */
    LEADER_EXEMPT_FROM_DIVERGENCE,
    /** The saved commit floor includes transactions that the local disk lacks. */
    COMMIT_FLOOR_AHEAD_OF_THE_LOG,
    /** The recorded position includes a transaction that is not durable. */
    POSITION_AHEAD_OF_THE_LOG,
    /** The background check finds a damaged file, and does not replace it. */
    SCRUBBER_WRITES_NO_SNAPSHOT,

    // Operators.
    /** A session that an operator has closed expires before its lease has ended. */
    CLOSED_SESSION_EXPIRES_AT_ONCE,
    /** A client learns that an operator has closed its session while its ephemeral znodes still exist. */
    EXPIRY_REPORTED_BEFORE_THE_CLOSE,

    // The session secret.
    /** A member accepts the public password of any session. */
    PUBLIC_PASSWORD_OPENS_A_PROTECTED_SESSION,
    /** The switch to the secret does not wait for ZooKeeper members. */
    SECRET_IGNORES_LEGACY_MEMBERS,
    /** A new ensemble serves its first session before all members have joined, and has no secret until then. */
    NEW_ENSEMBLE_WAITS_FOR_ALL_MEMBERS,
    /** A new leader ignores the secret that the members have. */
    NEW_LEADER_GENERATES_ANOTHER_SECRET,
    /** A wiped member refuses a password before it has fetched the secret. */
    MEMBER_WITHOUT_THE_SECRET_REPORTS_AN_EXPIRY,
    /** Connected clients keep their secret passwords although all members accept public ones. */
    ROLLBACK_KEEPS_CLIENTS_CONNECTED,

    // The admission of servers.
    /** A server without a secret takes an empty response for a signature. */
    ANY_RESPONSE_IS_A_SIGNATURE,
    /** The token for the listed address is the nonce, which the link also carries. */
    TOKEN_TRAVELS_ON_THE_LINK,
    /** A server that claims to run an earlier release is admitted. */
    OLDER_RELEASE_NEEDS_NO_PROOF,
    /** A new ensemble that requires credentials demands no proof before it has a secret. */
    NEW_ENSEMBLE_ADMITS_ANY_SERVER_AT_FIRST,
    /** The first protected transaction reaches the servers that joined earlier without a proof. */
    STRANGER_STAYS_CONNECTED,
    /** Followers and observer masters do not adopt the leader's state of the rule. */
    LEARNER_IGNORES_THE_RULE,
    /** A restart ends the rule. */
    RULE_IS_NOT_STORED,
    /** The entries of a server that has not passed list other servers. */
    UNPROVEN_SERVER_LISTS_ANOTHER,
    /** A member adopts the membership in any vote. */
    FORGED_MEMBERSHIP_IS_ADOPTED,
    /** A server without data adopts the membership in any vote. */
    EMPTY_SERVER_ADOPTS_A_FORGED_MEMBERSHIP,
    /** Only the secret admits a server. */
    WIPED_MEMBER_GETS_NO_TOKEN,
    /** Only a listed address admits a server. */
    SECRET_IS_NO_PROOF,
    /** The leader does not examine the ACLs that it proposes. */
    PROTECTED_PROPOSAL_GOES_UNNOTICED,
    /** Required credentials do not count as a protection. */
    CREDENTIALS_PROTECT_NOTHING,
    /** No leader starts the rule. */
    RULE_NEVER_STARTS,
    /** The rule starts while members of an earlier release remain. */
    RULE_STARTS_DURING_AN_UPGRADE,
    // Edited lines and forks.
    /** Edited lines need only their own quorum. */
    EDIT_WITHOUT_THE_OLD_QUORUM,
    /** A learner acknowledges the epoch of an edit without storing that edit. */
    UNDECIDED_EDIT_NOT_STORED,
    /** Empty voters always wait for every voter. */
    NEW_VOTERS_DO_NOT_HELP,
    /** The hash of the lines is forgotten at a restart. */
    UNCHANGED_LINES_UNDO_A_RECONFIGURATION,
    /** Edited lines are treated as unchanged. */
    EDITED_LINES_IGNORED,
    /** The fork marker is kept only in memory. */
    CONFLICT_FORGOTTEN_AT_RESTART,
    /** A copy of a standalone server refuses the leader that continues it. */
    BRANCHES_IGNORED,
    /** Any leader with a branch is treated as continuing a forked history. */
    BRANCHES_NOT_COMPARED,
    /** A leader that has ended an epoch below the commit floor is accepted. */
    END_OF_AN_EPOCH_IGNORED,
    /** Another id for an epoch above the commit floor causes a truncation. */
    EPOCH_IDS_COMPARED_ONLY_UP_TO_THE_FLOOR,
    /** A damaged member gives up its data for a leader that has repeated its epoch. */
    REPAIR_IGNORES_THE_EPOCH_IDS,
    /** A member votes for a candidate that it would refuse as its leader. */
    FORKED_CANDIDATE_GETS_VOTES,
    /** A member ignores that its leader has other transactions in place of its standalone writes. */
    MISSING_RUN_NOT_REPORTED,
    /** A candidate continues a log that ends inside its standalone run, without proof that the log is a copy. */
    STANDALONE_CANDIDATE_TRUSTS_ZXIDS,
    /** A member keeps a standalone run without client writes if it starts with counter 1. */
    SESSIONS_KEPT_AT_THE_START_OF_AN_EPOCH,
    /** A snapshot at the end of the log raises the commit floor. */
    EVERY_SNAPSHOT_PROVES_A_COMMIT,
    /** A leader sends its followers no ACK. */
    LEADER_ACKNOWLEDGES_NOTHING,
    /** A leader acknowledges proposals that are not durable in its own log. */
    LEADER_ACKNOWLEDGES_BEFORE_ITS_DISK,
    /** A leader sends an ACK to a follower that forms no quorum with it. */
    LEADER_ACKNOWLEDGES_TO_A_MINORITY,
    /** A leader acknowledges a pending reconfiguration to the voters of the old membership. */
    LEADER_ACKNOWLEDGES_A_RECONFIGURATION,
    /** A leader sends an ACK to a follower that has not requested it. */
    LEADER_ACKNOWLEDGES_TO_APACHE,
    /** A leader sends an ACK before UPTODATE. */
    LEADER_ACKNOWLEDGES_DURING_A_SYNCHRONIZATION,
    /** A leader sends an ACK while its commits wait for a lagging member. */
    LEADER_ACKNOWLEDGES_DESPITE_FLOW_CONTROL,
    /** An observer master requests its leader's ACKs. */
    OBSERVER_MASTER_COMMITS_EARLY,
    /** A follower commits on its leader's ACK alone. */
    FOLLOWER_COMMITS_BEFORE_ITS_DISK,
    /** A leader synchronizes a learner that may have committed more than it. */
    FOLLOWER_THAT_IS_AHEAD_IS_TRUNCATED,
    /** A leader synchronizes that learner once it has waited in vain for the commit. */
    FOLLOWER_IS_TRUNCATED_AFTER_THE_WAIT,
    /** A leader starts an election for that learner, although another voter can supply the commit. */
    LEADER_DOES_NOT_WAIT_FOR_THE_COMMIT,
    /** A member keeps a standalone run without client writes. */
    STANDALONE_SESSIONS_KEPT,
    /** A learner accepts a DIFF after uncommitted transactions that differ from those of its leader. */
    RIVAL_TRANSACTIONS_KEPT,
    /** The saved epoch ids apply to any history. */
    OUTDATED_EPOCH_IDS_TRUSTED,
    /** A candidate whose supporters have left waits for voters that are down. */
    DESERTED_CANDIDATE_WAITS,
}
