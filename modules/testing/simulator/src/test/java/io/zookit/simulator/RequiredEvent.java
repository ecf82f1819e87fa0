package io.zookit.simulator;

import static io.zookit.simulator.Seeds.with;
import static io.zookit.simulator.Seeds.withFaults;

import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.tck.internal.FileDamage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * An event of the trace that {@link SimulationTest} must reach, because a run in which nothing goes wrong checks little.
 *
 * @param count the least number of occurrences in all runs together
 * @param needs selects the runs in which the event is likely
 */
record RequiredEvent(String name, int count, Predicate<SimulationOptions> needs) {
    /** Sessions must move often, instead of merely being disconnected. */
    private static final int GATEWAY_EVENTS_MIN = 22;

    /** The outcomes that must occur both alone and as a part. For a write, OK is a success that changes nothing. */
    private static final Map<String, String> KEEPER_OUTCOMES = new TreeMap<>(Map.of(
            "FILTERED_LIST", "OK NO_NODE NO_AUTH WATCH_FIRED",
            "LIST_WITH_STAT_AND_DATA", "OK NO_NODE NO_AUTH WATCH_FIRED",
            "LIST_RECURSIVE", "OK NO_NODE NO_AUTH",
            "CHECK_NOT_EXISTS", "OK NODE_EXISTS NO_AUTH",
            "CHECK_STAT", "OK NO_NODE NO_AUTH BAD_VERSION",
            "CREATE_IF_NOT_EXISTS", "OK CHANGED NO_NODE NO_AUTH NO_CHILDREN_FOR_EPHEMERALS BAD_ARGUMENTS",
            "TRY_REMOVE", "OK CHANGED NO_AUTH",
            "REMOVE_RECURSIVE", "OK CHANGED CHANGED_MANY NO_AUTH NOT_EMPTY BAD_ARGUMENTS"));

    static List<RequiredEvent> all() {
        List<RequiredEvent> events = new ArrayList<>();
        addConsensus(events);
        addStorage(events);
        addSessions(events);
        addGateways(events);
        addKeeper(events);
        addRecipes(events);
        return events;
    }

    private static void add(List<RequiredEvent> events, Predicate<SimulationOptions> needs, String... names) {
        for (String name : names) {
            events.add(new RequiredEvent(name, 1, needs));
        }
    }

    private static void addConsensus(List<RequiredEvent> events) {
        add(events, with(), "crash", "role LEADING", "role OBSERVING", "Trunc", "Snap", "reloads");
        add(events, with(Feature.FLAPPING), "flaps");
        add(events, with(), "fault STRANDED_REQUESTS", "fault DISK_STALL", "fault OLD_LEADER");
        add(events, withFaults(Fault.WIPE), "wiped", "marks", "installs snapshot", "abandons snapshot");
        add(
                events,
                withFaults(Fault.RECONFIG),
                "members",
                "CommitAndActivate",
                "InformAndActivate",
                "reconfiguration refused");
        add(events, with(Feature.HEARTBEATS), "Heartbeat", "MemberStates");
        add(events, with(Feature.LEADER_LOSS), "leader freezes", "leader is isolated");
        add(events, with(Feature.LEADER_TRANSFERS), "transfer STEPPED_DOWN");
        add(events, with(Feature.EDITED_LINES), "edited lines");
        add(events, with(Feature.YOUNG_LEADER_WIPE), "wipes a young leader");
        for (AvailabilityScenario.SingleFault fault : AvailabilityScenario.SingleFault.values()) {
            add(events, with(Feature.SINGLE_FAULT).and(Seeds.draws(fault)), "single fault " + fault);
        }
        for (ForkScenario.Kind kind : ForkScenario.Kind.values()) {
            events.add(new RequiredEvent("fork " + kind, 2, with(Feature.FORKS).and(Seeds.draws(kind))));
        }
    }

    private static void addStorage(List<RequiredEvent> events) {
        add(events, withFaults(Fault.SYNC_ERROR, Fault.DISK_FULL), "stops", "disk failed");
        add(events, with(), "stores by mapdb unlimited", "stores block", "sends blocks to blocks");
        add(events, with(Feature.MIXED_STORAGES), "stores by files", "stores by mapdb", "sends blocks to records");
        add(
                events,
                with(Feature.FILE_DAMAGE),
                "sets data aside",
                "resumes a repair",
                "postpones its repair",
                "replaces a damaged file");
        add(events, with(Feature.DIVERGENCE, Feature.HEARTBEATS), "diverged FOLLOWING", "diverged LEADING");
        for (FileDamage damage : FileDamage.values()) {
            add(events, with(Feature.FILE_DAMAGE), "damage " + damage);
        }
    }

    private static void addSessions(List<RequiredEvent> events) {
        add(events, with(), "expires", "event", "Sync", "moves", "abandons", "ChannelResponse", "session moved");
        add(events, with(), "allowed", "denied");
        add(events, with(Feature.STALLED_READERS), "silent readers");
        add(events, with(Feature.CHANGE_STREAM), "is up to date", "misses changes", "follows again");
        add(events, with(Feature.READ_ONLY_MODE), "read-only session", "refused NOT_READ_ONLY", "replays");
        add(events, with(Feature.LOCAL_SESSIONS), "refused EPHEMERAL_ON_LOCAL_SESSION");
        add(events, with(Feature.APACHE_MEMBERS), "revalidates early");
        add(events, with(Feature.SESSION_CLOSES), "session closed", "session closed by relay");
        add(
                events,
                with(Feature.SESSION_SECRET),
                "generates a secret",
                "refuses a public password",
                "public password restored");
        add(
                events,
                with(Feature.SESSION_SECRET).and(Seeds.draws(SecretScenario.Kind.LATE_MEMBER)),
                "crashes while founding");
        add(
                events,
                with(Feature.SESSION_SECRET, Feature.APACHE_MEMBERS).and(Seeds.draws(SecretScenario.Kind.LATE_MEMBER)),
                "late legacy member");
        add(
                events,
                AdmissionScenario::hasStranger,
                "stranger joins",
                "closes the stranger's link",
                "stranger as follower at LEADING",
                "stranger as observer at LEADING",
                "stranger as follower at LOOKING",
                "stranger is unlisted",
                "stranger is unreachable",
                "sends a token",
                "forged vote",
                "confirms a membership");
        add(
                events,
                with(Feature.OBSERVER_MASTERS).and(AdmissionScenario::hasStranger),
                "stranger as observer at FOLLOWING");
        for (SecretScenario.Kind kind : SecretScenario.Kind.values()) {
            add(events, with(Feature.SESSION_SECRET).and(Seeds.draws(kind)), "secret password " + kind);
        }
    }

    private static void addGateways(List<RequiredEvent> events) {
        for (String event : List.of(
                "moved CONNECTION_LOST",
                "moved REQUESTED",
                "moved UNRESPONSIVE",
                "stays",
                "replays event",
                "replays response")) {
            events.add(new RequiredEvent("gateway " + event, GATEWAY_EVENTS_MIN, with(Feature.GATEWAY)));
        }
        for (TwinScenario.Outage outage : TwinScenario.Outage.values()) {
            add(events, with(Feature.TWINS).and(Seeds.draws(outage)), "twins " + outage);
        }
        add(events, with(Feature.TWINS).and(TwinScenario::hasRandomFaults), "twins under random faults");
    }

    private static void addKeeper(List<RequiredEvent> events) {
        Predicate<SimulationOptions> keeper = with(Feature.KEEPER);
        add(events, keeper.and(KeeperScenario::isMixed), "keeper plugin absent", "keeper flags withheld");
        add(events, keeper, "keeper write interrupted");
        KEEPER_OUTCOMES.forEach((operation, outcomes) -> {
            for (String outcome : outcomes.split(" ", -1)) {
                add(
                        events,
                        keeper,
                        "keeper " + operation + " alone " + outcome,
                        "keeper " + operation + " part " + outcome);
            }
        });
        for (String read : List.of("EXISTS", "GET_DATA", "GET_CHILDREN", "GET_CHILDREN2")) {
            for (String outcome : List.of("OK", "NO_NODE", "NO_AUTH", "WATCH_FIRED")) {
                add(events, keeper, "keeper " + read + " part " + outcome);
            }
        }
    }

    private static void addRecipes(List<RequiredEvent> events) {
        for (String event : List.of(
                "locks",
                "foreign lock",
                "leads",
                "puts",
                "completes",
                "loses item",
                "number",
                "publishes",
                "receives",
                "oversized",
                "long pause",
                "requests stall",
                "responses stall",
                "connection cut",
                "process killed")) {
            add(events, with(Feature.RECIPES), "recipe " + event);
        }
        for (String event : List.of("leads", "leads again", "leads in a new session", "loses the lead", "settles")) {
            add(events, with(Feature.RECIPES), "service " + event);
        }
    }
}
