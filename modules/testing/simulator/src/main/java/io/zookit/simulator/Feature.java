package io.zookit.simulator;

import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The optional parts of a run. A seed draws each of them independently, and then drops those that cannot be combined.
 * The defaults of the product are the most likely.
 */
public enum Feature {
    // The servers.

    /** The members have the extension for heartbeats, member reports and relayed requests. */
    HEARTBEATS(85),
    /** The servers run {@code DataRepair} and the background check ({@link ObservedRepair}). */
    DATA_CHECKS(85),
    /** A server takes a snapshot after it has replayed its log. */
    SNAPSHOT_AFTER_REPLAY(70),
    /** Each server draws its storage plugin and format. Otherwise all have those of a new data directory. */
    MIXED_STORAGES(45),
    /** Observers connect to followers. */
    OBSERVER_MASTERS(40),
    /** A few writes fill the memory for transactions that a disk or a learner lacks. */
    SMALL_HISTORY(30),
    /** New sessions are local. */
    LOCAL_SESSIONS(35),
    /** A member without a leader serves read-only clients. */
    READ_ONLY_MODE(30),
    /** Some members emulate Apache ZooKeeper ({@link ApacheEmulation}). */
    APACHE_MEMBERS(40),
    /** The members generate a session secret ({@link SecretScenario}). */
    SESSION_SECRET(60),

    // The clients.

    /** Clients connect through gateways ({@link GatewayScenario}). */
    GATEWAY(35),
    /** Clients use the operations of ClickHouse Keeper ({@link KeeperScenario}). */
    KEEPER(30),
    /** Applications run the recipes ({@link RecipeClients}). */
    RECIPES(30),
    /** A client follows a change stream ({@link ChangeStreamClient}). */
    CHANGE_STREAM(25),
    /** Clients never read their responses ({@link StalledReaders}). */
    STALLED_READERS(15),

    // The fault phase.

    /** The leadership is transferred at random ({@link Failovers}). */
    LEADER_TRANSFERS(50),
    /** An operator closes sessions ({@link SessionCloser}). */
    SESSION_CLOSES(25),
    /** Servers are restarted, half of the time after an orderly shutdown ({@link RepairScenario}). */
    RESTARTS(20),
    /** Files are damaged ({@link RepairScenario}). */
    FILE_DAMAGE(30),
    /** A snapshot gains a znode ({@link RepairScenario}). */
    DIVERGENCE(25),
    /** The first leader is wiped ({@link FirstLeaderWipe}). */
    YOUNG_LEADER_WIPE(40),
    /** The server lines are edited ({@link ServerLineEditor}). */
    EDITED_LINES(55),

    // The end of a run.

    /** The leader freezes or is isolated ({@link Failovers}). */
    LEADER_LOSS(25),
    /** The links of a minority fail and recover repeatedly ({@link LinkFlapping}). */
    FLAPPING(13),
    /** One more fault affects the healthy ensemble ({@link AvailabilityScenario}). */
    SINGLE_FAULT(45),
    /** Gateway clients are compared with direct ones ({@link TwinScenario}). */
    TWINS(20),
    /** Members run standalone, and are replaced with backups ({@link ForkScenario}). */
    FORKS(35),
    /** A majority of the voters lose their data ({@link MajorityLoss}). */
    MAJORITY_LOSS(40);

    private final int percent;

    Feature(int percent) {
        this.percent = percent;
    }

    /** Draws the features of a seed. A random order decides which of two exclusive features stays. */
    static Set<Feature> draw(long seed, int voters, Set<Fault> faults) {
        RandomStream random = new RandomStream(seed).named("features");
        List<Feature> candidates = new ArrayList<>(List.of(values()));
        Collections.shuffle(candidates, random.newRandom());
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        for (Feature feature : candidates) {
            if (random.named(feature.name()).percent(feature.percent)
                    && feature.fits(voters, faults)
                    && features.stream().allMatch(feature::combinesWith)) {
                features.add(feature);
                features.addAll(feature.prerequisites());
            }
        }
        return features;
    }

    /** Returns whether a run can have both features. */
    boolean combinesWith(Feature other) {
        return !exclusions().contains(other) && !other.exclusions().contains(this);
    }

    private Set<Feature> exclusions() {
        return switch (this) {
            // Their invariants rely on global sessions, leases and logged session moves.
            case KEEPER, RECIPES -> Set.of(LOCAL_SESSIONS, APACHE_MEMBERS);
            // An Apache leader neither relays the request nor grants leases.
            case SESSION_CLOSES -> Set.of(APACHE_MEMBERS);
            // Only heartbeats detect the loss before syncLimit.
            case LEADER_LOSS -> Set.of(APACHE_MEMBERS);
            // A repair needs a quorum of members with correct data.
            case FILE_DAMAGE -> Set.of(DIVERGENCE, MAJORITY_LOSS, EDITED_LINES);
            case DIVERGENCE -> Set.of(MAJORITY_LOSS, EDITED_LINES);
            // Edits need reconfigurations, which the others rule out.
            case EDITED_LINES -> Set.of(YOUNG_LEADER_WIPE, FORKS, MAJORITY_LOSS);
            // Each pair competes for the same phase of a run.
            case TWINS -> Set.of(SINGLE_FAULT);
            case FORKS -> Set.of(MAJORITY_LOSS);
            default -> Set.of();
        };
    }

    /** Returns the features that this one implies. They have no exclusions. */
    Set<Feature> prerequisites() {
        return switch (this) {
            case SESSION_CLOSES, LEADER_LOSS, SESSION_SECRET -> Set.of(HEARTBEATS);
            case RESTARTS, FILE_DAMAGE, DIVERGENCE -> Set.of(DATA_CHECKS);
            case TWINS -> Set.of(GATEWAY);
            default -> Set.of();
        };
    }

    /** Returns whether the feature is possible with a number of voters and some kinds of fault. */
    boolean fits(int voters, Set<Fault> faults) {
        boolean toleratesAFailure = voters >= 3;
        return switch (this) {
            case APACHE_MEMBERS, FILE_DAMAGE, DIVERGENCE, LEADER_LOSS, FLAPPING, SINGLE_FAULT, TWINS ->
                toleratesAFailure;
            case YOUNG_LEADER_WIPE -> toleratesAFailure && faults.contains(Fault.WIPE);
            case FORKS, MAJORITY_LOSS -> toleratesAFailure && !faults.contains(Fault.RECONFIG);
            case EDITED_LINES -> faults.contains(Fault.RECONFIG);
            default -> true;
        };
    }
}
