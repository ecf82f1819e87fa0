/**
 * Queries the members of an ensemble and computes its health and fault tolerance. A direct probe takes precedence over the leader's view,
 * because the leader takes longer to detect a frozen member. The leader's view applies only to a member that runs but cannot be queried.
 * A server needs this module only for the admin command {@code ensemble_status} and for the console.
 */
module io.zookit.health {
    requires io.zookit.json;
    requires transitive io.zookit.memberstatus;
    requires io.zookit.model;
    requires transitive io.zookit.wire;
    requires static org.jspecify;

    exports io.zookit.health;

    uses io.zookit.health.PlanSource;

    provides io.zookit.memberstatus.EnsembleStatusSource.Provider with
            io.zookit.health.EnsembleStatusProvider;
}
