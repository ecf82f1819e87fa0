package io.zookit.assembly.faults;

import io.zookit.assembly.faults.Fault.Kind;
import io.zookit.assembly.faults.Fault.Target;
import io.zookit.assembly.faults.FaultSchedule.MemberPlan;
import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.faults.FaultSchedule.Software;
import io.zookit.assembly.fixture.Timing;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Derives a {@link FaultSchedule} from a seed. Odd seeds give mixed ensembles, so half of any range of seeds is mixed. */
final class ScheduleGenerator {
    private static final int STEPS = 4;
    private static final Timing TIMING = Timing.CHECK;

    /** The weights of the voters. Repeated entries are more likely. */
    private static final List<List<Integer>> WEIGHTS = List.of(
            List.of(1, 1, 1),
            List.of(1, 1, 1),
            List.of(1, 1, 1),
            List.of(1, 1, 1),
            List.of(1, 1, 1, 1, 1),
            List.of(1, 2, 1, 1),
            List.of(0, 1, 1, 1));

    private static final List<Kind> KINDS = List.of(
            Kind.KILL,
            Kind.KILL,
            Kind.WIPE,
            Kind.PAUSE,
            Kind.PAUSE,
            Kind.SLOW_DISK,
            Kind.STALLED_DISK,
            Kind.TRANSFER,
            Kind.DRAIN);

    private static final List<Kind> NETWORK_KINDS = List.of(
            Kind.CUT, Kind.CUT_FROM_LEADER, Kind.SILENCE, Kind.SILENCE_OUTBOUND, Kind.SILENCE_INBOUND, Kind.DELAY);

    /** The kinds that can overlap with a fault of another member. */
    private static final List<Kind> OVERLAPPING = List.of(Kind.KILL, Kind.PAUSE, Kind.CUT, Kind.DELAY);

    private final SplittableRandom random;
    private final List<MemberPlan> members = new ArrayList<>();
    private final Set<Option> options = EnumSet.noneOf(Option.class);

    private ScheduleGenerator(long seed) {
        random = new SplittableRandom(seed);
    }

    /**
     * Returns the schedule of a seed.
     *
     * @param withOther whether every second mixed ensemble has members of the other distribution instead of Apache ZooKeeper
     * @param withDamage whether all steps but one change the files of a member. The ensemble then has three voters
     */
    static FaultSchedule generate(long seed, boolean withOther, boolean withDamage) {
        ScheduleGenerator generator = new ScheduleGenerator(seed);
        Software foreign = withOther && (seed & 3) == 3 ? Software.OTHER : Software.APACHE;
        generator.chooseMembers(
                (seed & 1) == 0 ? Software.BUILD : foreign, withDamage ? WEIGHTS.get(0) : generator.oneOf(WEIGHTS));
        generator.chooseOptions();
        List<FaultStep> steps = new ArrayList<>();
        for (int i = 0; i < (withDamage ? 1 : STEPS); i++) {
            steps.add(generator.step());
        }
        if (withDamage) {
            generator.insertDataFaults(steps);
        }
        if (withDamage || steps.stream().anyMatch(FaultStep::keepsConnections)) {
            generator.options.add(Option.LONG_HEARTBEAT_TIMEOUT);
        }
        return new FaultSchedule(seed, generator.members, generator.options, TIMING, steps);
    }

    private void chooseMembers(Software foreign, List<Integer> weights) {
        int count = weights.size() + (weights.size() < 5 && oneIn(2) ? 1 : 0);
        // One bit for each member. Neither none nor all are set, so that both kinds of server are present.
        int foreignMembers = random.nextInt(1, (1 << count) - 1);
        for (int i = 0; i < count; i++) {
            boolean observer = i == weights.size();
            members.add(new MemberPlan(
                    (foreignMembers >> i & 1) == 1 ? foreign : Software.BUILD,
                    observer,
                    observer ? 0 : weights.get(i),
                    oneIn(2) ? "mapdb" : "files"));
        }
    }

    private void chooseOptions() {
        // An incremental reconfiguration cannot change an ensemble with weights.
        boolean unweighted = members.stream().allMatch(member -> member.observer() || member.weight() == 1);
        options.add(unweighted && oneIn(3) ? Option.RECONFIGURATION : Option.LINKS);
        if (hasObserver() && options.contains(Option.LINKS) && !oneIn(3)) {
            options.add(Option.OBSERVER_MASTERS);
        }
        if (oneIn(3)) {
            options.add(Option.LOCAL_SESSIONS);
        }
        if (oneIn(3)) {
            options.add(Option.READ_ONLY_MODE);
        }
    }

    private FaultStep step() {
        Kind kind = kind();
        Target target = target(kind);
        List<Fault> faults = new ArrayList<>(List.of(new Fault(kind, target, random.nextInt(12))));
        if (OVERLAPPING.contains(kind) && target != Target.ALL && oneIn(3)) {
            List<Kind> possible = OVERLAPPING.stream()
                    .filter(other -> options.contains(Option.LINKS) || !other.needsLinks())
                    .toList();
            faults.add(new Fault(oneOf(possible), Target.FOLLOWER, random.nextInt(12)));
        }
        if (kind.needsSlowDisk() || oneIn(6)) {
            return new FaultStep(faults, TIMING.longFaultMillis(), true);
        }
        // The others must have completed a write without a member before it returns empty.
        return new FaultStep(faults, random.nextInt(200, 2_000), kind == Kind.WIPE || oneIn(2));
    }

    /** The other members complete a write before the target returns, because the loss of its very last writes is undetectable. */
    private void insertDataFaults(List<FaultStep> steps) {
        List<Kind> kinds = new ArrayList<>(List.of(Kind.DAMAGE_WHILE_DOWN, Kind.DAMAGE_WHILE_RUNNING));
        if (members.stream().allMatch(member -> member.software() == Software.BUILD)) {
            kinds.add(Kind.DIVERGENCE);
        }
        for (Kind kind : kinds) {
            Fault fault = new Fault(kind, target(kind), random.nextInt(Integer.MAX_VALUE));
            steps.add(random.nextInt(steps.size() + 1), FaultStep.untilProgress(fault));
        }
    }

    private Kind kind() {
        if (random.nextInt(5) >= 2) {
            return oneOf(KINDS);
        }
        return options.contains(Option.LINKS) ? oneOf(NETWORK_KINDS) : Kind.RECONFIGURATION;
    }

    private Target target(Kind kind) {
        Target other = hasObserver() && oneIn(3) ? Target.OBSERVER : Target.FOLLOWER;
        return switch (kind) {
            case TRANSFER -> Target.LEADER;
            case DIVERGENCE -> options.contains(Option.LINKS) && !oneIn(3) ? Target.LEADER : other;
            case WIPE, CUT_FROM_LEADER -> other;
            case SLOW_DISK, STALLED_DISK -> oneOf(List.of(Target.ALL, Target.ALL, Target.LEADER, other));
            case KILL, DELAY -> oneOf(List.of(Target.ALL, Target.LEADER, Target.LEADER, other, other));
            default -> oneIn(2) ? Target.LEADER : other;
        };
    }

    private boolean hasObserver() {
        return members.stream().anyMatch(MemberPlan::observer);
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
