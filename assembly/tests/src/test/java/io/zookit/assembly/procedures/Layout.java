package io.zookit.assembly.procedures;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The part of {@code zoo.cfg} that a procedure changes: the server lines by id, {@code reconfigEnabled}, and whether the voters form groups. */
record Layout(SortedMap<Integer, Line> lines, boolean reconfigEnabled, boolean grouped) {
    static final Layout STANDALONE = of(0, 0, false);
    static final int ID_MAX = 7;
    static final int ADDRESS_MAX = 9;

    /**
     * A server line.
     *
     * @param address selects a loopback address, and the ports on it
     */
    record Line(boolean observer, int address) {
        static final Line VOTER = new Line(false, 1);
        static final Line OBSERVER = new Line(true, 1);

        String host() {
            return "127.0.0." + address;
        }

        String role() {
            return observer ? "observer" : "participant";
        }

        Line moved() {
            return new Line(observer, address % ADDRESS_MAX + 1);
        }

        Line withOtherRole() {
            return new Line(!observer, address);
        }

        @Override
        public String toString() {
            return host() + (observer ? ":observer" : "");
        }
    }

    Layout {
        lines = Collections.unmodifiableSortedMap(new TreeMap<>(lines));
    }

    static Layout of(int voters, int observers, boolean reconfigEnabled) {
        SortedMap<Integer, Line> lines = new TreeMap<>();
        for (int id = 1; id <= voters + observers; id++) {
            lines.put(id, id <= voters ? Line.VOTER : Line.OBSERVER);
        }
        return new Layout(lines, reconfigEnabled, false);
    }

    List<Integer> ids() {
        return List.copyOf(lines.keySet());
    }

    List<Integer> voters() {
        return ids().stream().filter(id -> !line(id).observer()).toList();
    }

    List<Integer> observers() {
        return ids().stream().filter(id -> line(id).observer()).toList();
    }

    Line line(int id) {
        return lines.get(id);
    }

    Layout with(int id, Line line) {
        SortedMap<Integer, Line> changed = new TreeMap<>(lines);
        changed.put(id, line);
        return new Layout(changed, reconfigEnabled, grouped);
    }

    Layout without(int id) {
        SortedMap<Integer, Line> changed = new TreeMap<>(lines);
        changed.remove(id);
        return new Layout(changed, reconfigEnabled, grouped);
    }

    Layout withReconfigToggled() {
        return new Layout(lines, !reconfigEnabled, grouped);
    }

    Layout withGroupsToggled() {
        return new Layout(lines, reconfigEnabled, !grouped);
    }

    Layout withOnly(int id) {
        return of(0, 0, reconfigEnabled).with(id, line(id));
    }

    /** Returns three groups, of which two have one voter each, or none. */
    List<List<Integer>> groups() {
        List<Integer> voters = voters();
        return grouped && voters.size() >= 3
                ? List.of(voters.subList(0, 1), voters.subList(1, 2), voters.subList(2, voters.size()))
                : List.of();
    }

    Map<Integer, String> voterHosts() {
        return voters().stream().collect(Collectors.toMap(id -> id, id -> line(id).host()));
    }

    @Override
    public String toString() {
        return lines + " reconfigEnabled=" + reconfigEnabled + (groups().isEmpty() ? "" : " groups " + groups());
    }
}
