package io.zookit.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The figures of the capacity comparison. A later entry replaces an earlier one of the same server, heap and dimension. */
record CapacityTable(List<Entry> entries) {
    private static final Pattern LINE = Pattern.compile("([^\t]+)\t(\\d+)\t([a-z-]+)\t(\\d+)(?:\t(\\d+)\t(.*))?");

    /** One figure, stored as a line of tab-separated values. */
    record Entry(String server, int heapMegabytes, CapacityDimension dimension, CapacitySearch.Result result) {
        void appendTo(Path file) throws IOException {
            CapacitySearch.Failure beyond = result.beyond();
            String line = server + "\t" + heapMegabytes + "\t" + dimension.option() + "\t" + result.size()
                    + (beyond == null ? "" : "\t" + beyond.size() + "\t" + beyond.description());
            Files.write(file, List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    static CapacityTable read(Path file) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            Matcher fields = LINE.matcher(line);
            if (!fields.matches()) {
                throw new IOException("%s has an invalid line: %s".formatted(file, line));
            }
            CapacitySearch.Failure beyond = fields.group(5) == null
                    ? null
                    : new CapacitySearch.Failure(Integer.parseInt(fields.group(5)), fields.group(6));
            entries.add(new Entry(
                    fields.group(1),
                    Integer.parseInt(fields.group(2)),
                    CapacityDimension.named(fields.group(3)),
                    new CapacitySearch.Result(Integer.parseInt(fields.group(4)), beyond)));
        }
        return new CapacityTable(entries);
    }

    /** Returns a Markdown table, with the ratio of each server to Apache ZooKeeper. */
    String print() {
        List<String> servers = entries.stream().map(Entry::server).distinct().toList();
        List<String> compared = servers.stream()
                .filter(server -> servers.contains(ServerCommand.APACHE) && !server.equals(ServerCommand.APACHE))
                .toList();
        List<String> header = new ArrayList<>(List.of("Load", "Heap (MB)"));
        header.addAll(servers);
        compared.forEach(server -> header.add(server + " / " + ServerCommand.APACHE));
        servers.forEach(server -> header.add("Beyond the figure: " + server));
        StringBuilder table = new StringBuilder(line(header)).append(line(Collections.nCopies(header.size(), "---")));
        for (CapacityDimension dimension : CapacityDimension.values()) {
            Map<Integer, Map<String, CapacitySearch.Result>> heaps = new TreeMap<>();
            for (Entry entry : entries) {
                if (entry.dimension() == dimension) {
                    heaps.computeIfAbsent(entry.heapMegabytes(), heap -> new TreeMap<>())
                            .put(entry.server(), entry.result());
                }
            }
            heaps.forEach((heap, results) -> {
                List<String> cells = new ArrayList<>(List.of(dimension.title(), heap.toString()));
                servers.forEach(server -> cells.add(figure(results.get(server))));
                compared.forEach(server -> cells.add(ratio(results.get(server), results.get(ServerCommand.APACHE))));
                servers.forEach(server -> cells.add(beyond(results.get(server))));
                table.append(line(cells));
            });
        }
        return table.toString();
    }

    private static String figure(CapacitySearch.@Nullable Result result) {
        if (result == null) {
            return "-";
        }
        CapacitySearch.Failure beyond = result.beyond();
        if (beyond == null) {
            return String.format(Locale.ROOT, "at least %,d", result.size());
        }
        return result.size() == 0
                ? String.format(Locale.ROOT, "below %,d", beyond.size())
                : String.format(Locale.ROOT, "%,d", result.size());
    }

    private static String ratio(CapacitySearch.@Nullable Result result, CapacitySearch.@Nullable Result reference) {
        if (result == null || reference == null || result.size() == 0 || reference.size() == 0) {
            return "-";
        }
        String ratio = String.format(Locale.ROOT, "%.2f", (double) result.size() / reference.size());
        if (reference.beyond() == null) {
            return result.beyond() == null ? "-" : "at most " + ratio;
        }
        return result.beyond() == null ? "at least " + ratio : ratio;
    }

    private static String beyond(CapacitySearch.@Nullable Result result) {
        CapacitySearch.Failure beyond = result == null ? null : result.beyond();
        return beyond == null ? "-" : beyond.description();
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
