package io.zookit.cli.monitor;

import io.zookit.health.ElectionGaps;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.Election;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.Escapes;
import io.zookit.model.Zxid;
import io.zookit.planner.Plan;
import io.zookit.planner.Planner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the status of an ensemble for a terminal. */
final class StatusText {
    private static final List<String> HEADINGS = List.of(
            "ID",
            "ADDRESS",
            "STATE",
            "ROLE",
            "ZXID",
            "LAG",
            "CLIENTS",
            "HEAP FREE",
            "DISK FREE",
            "DIGEST",
            "VERSION",
            "HISTORY");
    private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB", "PiB", "EiB");
    private static final int ELECTIONS_SHOWN = 3;
    private static final int EXACT_MILLIS_MAX = 10_000;
    private static final int KIBI = 1024;
    /** Apache ZooKeeper appends a commit hash to its version. */
    private static final String COMMIT_HASH = "-[0-9a-f]{40}$";

    private StatusText() {}

    /**
     * @param timed whether to begin with the time of the status
     * @param withPlugins whether to add the table of plugins
     */
    static List<String> lines(EnsembleStatus status, boolean timed, boolean withPlugins) {
        List<String> lines = new ArrayList<>();
        if (timed) {
            lines.add(TextTable.time(status.timeMillis()));
        }
        lines.addAll(TextTable.lines(Stream.concat(
                        Stream.of(HEADINGS), status.members().stream().map(member -> row(member, status.members())))
                .toList()));
        if (withPlugins) {
            lines.add("");
            lines.addAll(PluginMatrix.lines(status.members()));
        }
        if (!status.elections().isEmpty()) {
            lines.add("");
            lines.add("Recent elections:");
            status.elections().stream().limit(ELECTIONS_SHOWN).forEach(election -> lines.add("  " + line(election)));
            lines.addAll(electionGaps(status));
        }
        lines.add("");
        lines.add(status.health().name() + ": " + status.summary());
        status.problems().forEach(problem -> lines.add("  " + problem));
        status.members().stream()
                .filter(member -> member.state() == MemberState.SERVING && member.detail() != null)
                .forEach(member -> lines.add("  Note on " + member.name() + ": " + member.detail() + "."));
        status.outsiders().forEach(outsider -> lines.add("  Note: " + outsider.text()));
        status.members().stream()
                .flatMap(member -> Stream.ofNullable(member.report().details().database()))
                .forEach(location -> lines.add(
                        "  Note: the data is in " + location + ". Back up that database, or use zkTool.sh backup."));
        differingStorages(status.members()).ifPresent(lines::add);
        List<Plan> plans = Planner.plans(status);
        for (int i = 0; i < plans.size(); i++) {
            lines.add("");
            lines.addAll(lines(i, plans.get(i)));
        }
        // Problems and steps contain host names from the network.
        return lines.stream().map(Escapes::controls).toList();
    }

    private static List<String> electionGaps(EnsembleStatus status) {
        List<String> notes = new ArrayList<>();
        ElectionGaps gaps = ElectionGaps.of(status.members());
        Long before = gaps.beforeMillis();
        if (before != null) {
            notes.add("  The list may be incomplete before " + TextTable.time(before)
                    + ", because a member forgets its elections when it restarts.");
        }
        if (!gaps.unreported().isEmpty()) {
            notes.add("  The list lacks the records of " + (gaps.unreported().size() > 1 ? "servers " : "server ")
                    + gaps.unreported().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ".");
        }
        return notes;
    }

    static List<String> lines(int index, Plan plan) {
        String heading = plan.choice() ? "Choice" : index == 0 ? "Plan" : "Alternative " + index;
        List<String> lines = new ArrayList<>(List.of(heading + ": " + plan.summary()));
        plan.preconditions().forEach(condition -> lines.add("  Requires: " + condition));
        int number = 0;
        for (Plan.Step step : plan.steps()) {
            lines.add("  " + ++number + ". " + step.instruction() + ":");
            lines.add("       " + step.shell());
        }
        lines.add("  " + plan.loss());
        return lines;
    }

    /** Returns a note if the members use different storages. A rollback or a backup job that works for one member then fails for another. */
    private static Optional<String> differingStorages(List<Member> members) {
        Map<String, List<String>> byStorage = new TreeMap<>();
        for (Member member : members) {
            String storage = member.report().software().storage();
            if (storage != null) {
                byStorage
                        .computeIfAbsent(cell(storage), name -> new ArrayList<>())
                        .add(member.name());
            }
        }
        List<String> groups = new ArrayList<>();
        byStorage.forEach((storage, names) -> groups.add(storage + " on " + String.join(", ", names)));
        return groups.size() < 2
                ? Optional.empty()
                : Optional.of("  Note: the storage engines differ: " + String.join("; ", groups)
                        + ". Apache ZooKeeper can read only files.");
    }

    private static List<String> row(Member member, List<Member> all) {
        MemberStatus report = member.report();
        Long zxid = report.data().zxid();
        return List.of(
                cell(member.id()),
                cell(member.address()),
                member.draining() && member.state() == MemberState.SERVING
                        ? "drained"
                        : member.state().text(),
                cell(MemberStatus.text(report.role())),
                cell(zxid == null ? null : Zxid.text(zxid)),
                cell(member.lag()),
                cell(report.service().clients()),
                bytes(report.details().heapHeadroomBytes()),
                bytes(report.details().diskHeadroomBytes()),
                cell(MemberStatus.text(report.data().digest())),
                version(report, all),
                TextTable.age(report.details().historySeconds()));
    }

    /** Appends the commit if another member has the same version, but is a different build. */
    private static String version(MemberStatus report, List<Member> all) {
        String version = report.software().version();
        String commit = report.software().commit();
        boolean isAmbiguous = commit != null
                && all.stream()
                        .map(Member::report)
                        .anyMatch(other ->
                                Objects.equals(version, other.software().version())
                                        && !commit.equals(other.software().commit()));
        return cell(version).replaceFirst(COMMIT_HASH, "") + (isAmbiguous ? "+" + cell(commit) : "");
    }

    private static String cell(@Nullable Object value) {
        return value == null ? "-" : Escapes.controls(value.toString());
    }

    /** Formats a size with one decimal place, in the largest binary unit that fits. */
    static String bytes(@Nullable Long bytes) {
        if (bytes == null || bytes < KIBI) {
            return bytes == null ? "-" : bytes + " B";
        }
        double value = (double) bytes / KIBI;
        int unit = 0;
        for (; value >= KIBI; unit++) {
            value /= KIBI;
        }
        // Formatting a decimal number would load the JDK's locale data.
        long tenths = Math.round(value * 10);
        return tenths / 10 + "." + tenths % 10 + " " + UNITS.get(unit);
    }

    private static String line(Election election) {
        Election.Result result = election.result();
        String outcome = result == null ? "in progress" : outcome(election.member(), result);
        return TextTable.time(election.startMillis()) + "  " + outcome + ": " + election.reason();
    }

    private static String outcome(long member, Election.Result result) {
        Long leader = result.leader();
        long millis = result.durationMillis();
        return "epoch " + result.epoch() + (leader == null ? "" : ", server " + leader + " elected") + " after "
                + (leader != null && leader == member ? "" : "server " + member + " had no leader for ")
                + (millis < EXACT_MILLIS_MAX ? millis + " ms" : TextTable.age(millis / 1000));
    }
}
