package io.zookit.growth;

import java.util.function.Function;

/** The ways in which a {@link Load} ends. */
enum LoadTermination {
    DISCONNECT(Load::disconnect),
    CLOSE(Load::close),
    CLOSE_WITH_LISTED_PATHS(Load::closeWithListedPaths),
    EXPIRY(Load::expiry),
    RECONNECT(Load::reconnect),
    MOVE(Load::move),
    REMOVE_WATCHES(Load::removeWatches),
    DISCONNECTS(Load::disconnects),
    CLOSES(Load::closes),
    EXPIRIES(Load::expiries),
    RECONNECTS(Load::reconnects),
    MOVES(Load::moves),
    EXPIRIES_OF_OTHER_MEMBERS(Load::expiriesOfOtherMembers),
    DUMP(Load::dump),
    DELETE_IN_ORDER_OF_CREATION(Load::deleteInOrderOfCreation),
    DELETE_IN_ORDER_OF_LISTING(Load::deleteInOrderOfListing),
    DELETE_IN_MULTIS(Load::deleteInMultis),
    RENAME(Load::rename),
    DELETE_ACLS(Load::deleteAcls),
    DELETE_QUOTAS(Load::deleteQuotas),
    REAP_CONTAINERS_AND_TTL_ZNODES(Load::reapContainersAndTtlZnodes),
    LEADER_CHANGE(Load::leaderChange),
    LEADER_CHANGE_AFTER_LONG_ELECTION(Load::leaderChangeAfterLongElection),
    LEADER_CHANGE_WITH_RELOAD_OF_LOG(Load::leaderChangeWithReloadOfLog),
    LEADER_CHANGE_WITH_RELOAD_OF_SNAPSHOT(Load::leaderChangeWithReloadOfSnapshot);

    private final Function<Load, Runnable> build;

    LoadTermination(Function<Load, Runnable> build) {
        this.build = build;
    }

    /** Builds a load, and returns the task that ends it. */
    Runnable prepare(int size) {
        return build.apply(new Load(size));
    }
}
