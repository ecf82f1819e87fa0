package io.zookit.assembly.faults;

import io.zookit.assembly.fixture.Link;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The plan for one run of the fault suite: the members, their options and the faults.
 *
 * @param seed determines the requests of the clients
 * @param members the members, in the order of their ids, which start at 1
 */
public record FaultSchedule(
        long seed, List<MemberPlan> members, Set<Option> options, Timing timing, List<FaultStep> steps) {
    /** The server that a member runs. */
    public enum Software {
        /** The distribution under test. */
        BUILD,
        APACHE,
        /** Another Zookit distribution, such as the previous release. */
        OTHER
    }

    enum Option {
        /** The members communicate through {@link Link links}. Each then has other {@code server.N} lines, which excludes reconfiguration. */
        LINKS,
        RECONFIGURATION,
        OBSERVER_MASTERS,
        LOCAL_SESSIONS,
        READ_ONLY_MODE,
        /** The members are configured like {@code conf/zoo_production.cfg}, and the root is protected. Excludes Apache ZooKeeper and file damage. */
        PRODUCTION,
        /** A heartbeat timeout that a busy machine does not reach, so that every election has a cause in the schedule. */
        LONG_HEARTBEAT_TIMEOUT
    }

    /**
     * One member.
     *
     * @param weight the weight of a voter
     * @param storage the storage plugin of a Zookit member
     */
    public record MemberPlan(Software software, boolean observer, int weight, String storage) {
        public static MemberPlan voter(Software software) {
            return new MemberPlan(software, false, 1, "mapdb");
        }

        static MemberPlan observer(Software software) {
            return new MemberPlan(software, true, 0, "mapdb");
        }

        @Override
        public String toString() {
            String name = software.name().toLowerCase(Locale.ROOT) + (software == Software.APACHE ? "" : "/" + storage);
            return name + (observer ? " observer" : weight == 1 ? "" : " weight " + weight);
        }
    }

    /** Returns a schedule with these voters, no options and no faults. */
    static FaultSchedule of(Software... voters) {
        return of(Arrays.stream(voters).map(MemberPlan::voter).toList());
    }

    public static FaultSchedule of(List<MemberPlan> members) {
        return new FaultSchedule(1, members, Set.of(), Timing.CHECK, List.of());
    }

    FaultSchedule withSeed(long chosen) {
        return new FaultSchedule(chosen, members, options, timing, steps);
    }

    FaultSchedule with(Option... chosen) {
        return new FaultSchedule(seed, members, Set.of(chosen), timing, steps);
    }

    FaultSchedule with(List<FaultStep> chosen) {
        return new FaultSchedule(seed, members, options, timing, chosen);
    }

    FaultSchedule with(Timing chosen) {
        return new FaultSchedule(seed, members, options, chosen, steps);
    }

    /** Returns the same schedule with Apache ZooKeeper on every member. */
    FaultSchedule onApache() {
        List<MemberPlan> replaced = members.stream()
                .map(member -> new MemberPlan(Software.APACHE, member.observer(), member.weight(), member.storage()))
                .toList();
        return new FaultSchedule(seed, replaced, options, timing, steps);
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    MemberPlan plan(Member member) {
        return members.get(member.id() - 1);
    }

    /** Returns whether any member runs something other than the distribution under test. */
    boolean isMixed() {
        return members.stream().anyMatch(member -> member.software() != Software.BUILD);
    }

    /** Returns whether any step has a fault of such a kind. */
    boolean has(Predicate<Fault.Kind> kind) {
        return steps.stream()
                .flatMap(step -> step.faults().stream())
                .map(Fault::kind)
                .anyMatch(kind);
    }

    /** Returns whether the voters whose ids pass the test form a quorum. */
    boolean isQuorum(Predicate<Integer> ids) {
        int balance = 0;
        for (int id = 1; id <= members.size(); id++) {
            balance += (ids.test(id) ? 1 : -1) * members.get(id - 1).weight();
        }
        return balance > 0;
    }

    @Override
    public String toString() {
        return "members " + members + ", options " + options.stream().sorted().toList()
                + steps.stream().map(step -> "\n    " + step).collect(Collectors.joining());
    }
}
