/**
 * Derives recovery plans from the status of an ensemble. Members report only facts, because the right remedy depends on the state of all of
 * them. A server needs this module only to show the plans in {@code ensemble_status} and in the console.
 */
module io.zookit.planner {
    requires io.zookit.model;
    requires transitive io.zookit.health;
    requires static org.jspecify;

    exports io.zookit.planner;

    provides io.zookit.health.PlanSource with
            io.zookit.planner.StatusPlans;
}
