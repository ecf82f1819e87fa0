package io.zookit.assembly.procedures;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A voter's host and group in a membership. */
record Voter(String host, int group) {
    static final int NO_GROUP = 0;
    static final Voter STANDALONE = new Voter("standalone", NO_GROUP);

    private static final Pattern SERVER_LINE = Pattern.compile("(?m)^server\\.(\\d+)=([^:]+):\\d+:\\d+:participant");
    private static final Pattern GROUP_LINE = Pattern.compile("(?m)^group\\.(\\d+)=(.*)");

    /** Returns the voters in the output of {@code conf}, by id. */
    static Map<Integer, Voter> in(String conf) {
        Map<Integer, Voter> voters = new TreeMap<>();
        SERVER_LINE
                .matcher(conf)
                .results()
                .forEach(line -> voters.put(
                        Integer.valueOf(line.group(1)), new Voter(line.group(2), groupOf(line.group(1), conf))));
        return voters;
    }

    /** Returns the voters of a layout, by id. A group has the number of its first voter. */
    static Map<Integer, Voter> of(Layout layout) {
        Map<Integer, Voter> voters = new TreeMap<>();
        layout.voterHosts().forEach((id, host) -> voters.put(id, new Voter(host, NO_GROUP)));
        layout.groups()
                .forEach(group -> group.forEach(
                        id -> voters.put(id, new Voter(layout.line(id).host(), group.get(0)))));
        return voters;
    }

    private static int groupOf(String id, String conf) {
        return GROUP_LINE
                .matcher(conf)
                .results()
                .filter(line -> List.of(line.group(2).split(":")).contains(id))
                .mapToInt(line -> Integer.parseInt(line.group(1)))
                .findFirst()
                .orElse(NO_GROUP);
    }

    /** Returns whether the ids have a majority in a majority of the groups. */
    static boolean isQuorum(Set<Integer> ids, Map<Integer, Voter> voters) {
        Collection<List<Integer>> groups = voters.keySet().stream()
                .collect(Collectors.groupingBy(id -> voters.get(id).group()))
                .values();
        long agreeing = groups.stream()
                .filter(group -> 2 * group.stream().filter(ids::contains).count() > group.size())
                .count();
        return 2 * agreeing > groups.size();
    }

    @Override
    public String toString() {
        return group == NO_GROUP ? host : host + " in group " + group;
    }
}
