package io.zookit.cli.monitor;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.ActivePlugin;
import io.zookit.model.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats the table of {@code status --plugins}: a row for each plugin, and a column with the versions on each member. */
final class PluginMatrix {
    private PluginMatrix() {}

    static List<String> lines(List<Member> members) {
        List<String> headings = new ArrayList<>(List.of("KIND", "PLUGIN"));
        List<String> absent = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (Member member : members) {
            boolean reports = !member.report().details().plugins().isEmpty();
            headings.add(member.id() == null ? Escapes.controls(member.name()) : "SERVER " + member.id());
            absent.add(reports ? "-" : "?");
            if (!reports) {
                silent.add(Escapes.controls(member.name()));
            }
        }
        Map<String, List<String>> rows = new TreeMap<>();
        for (int i = 0; i < members.size(); i++) {
            for (ActivePlugin plugin : members.get(i).report().details().plugins()) {
                rows.computeIfAbsent(plugin.kind() + " " + plugin.id(), name -> row(plugin, absent))
                        .set(2 + i, plugin.version().isEmpty() ? "loaded" : Escapes.controls(plugin.version()));
            }
        }
        List<List<String>> table = new ArrayList<>(List.of(headings));
        table.addAll(rows.values());
        List<String> lines = new ArrayList<>(rows.isEmpty() ? List.of() : TextTable.lines(table));
        if (!silent.isEmpty()) {
            lines.add("No plugins were reported by " + String.join(", ", silent) + ".");
        }
        return lines;
    }

    private static List<String> row(ActivePlugin plugin, List<String> cells) {
        List<String> row = new ArrayList<>(List.of(plugin.kind(), plugin.id()));
        row.addAll(cells);
        return row;
    }
}
