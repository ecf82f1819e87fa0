package io.zookit.cli.data;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolException;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints totals for the stored data, and the znodes with the most data and children. */
@Command(
        name = "summary",
        description = "Summarize a stopped server's data: znodes by type, sizes, sessions, and the largest znodes and"
                + " child lists.",
        mixinStandardHelpOptions = true)
public final class SummaryCommand extends DataCommand {
    private static final int NODES_PER_STEP = 10_000;

    @Option(
            names = "--top",
            paramLabel = "N",
            defaultValue = "10",
            description = "The number of largest entries to list: 0 to 1000.")
    private int top = 10;

    private record Sized(String path, long size) {}

    private final List<Sized> byChildren = new ArrayList<>();
    private final List<Sized> byData = new ArrayList<>();
    private long dataBytes;

    @Override
    void checkOptions() {
        if (top < 0 || top > 1_000) {
            throw new ToolException("--top " + top + ": expected 0 to 1000");
        }
    }

    @Override
    int run(Storage storage, PrintWriter out) {
        RecoveredState state = RecoveredState.of(storage);
        state.warnings().forEach(warning -> out.println("note: " + warning));
        walk(state);
        print(state, storage.snapshots().zxids().size(), out);
        return ExitCodes.NORMAL;
    }

    private void walk(RecoveredState state) {
        var walk = state.tree().startWalk((linked, content, dataOffset, dataLength, acl, stat) -> {
            String path = linked.toString();
            dataBytes += Math.max(0, dataLength);
            keep(byData, path, Math.max(0, dataLength));
            if (!EphemeralOwner.isSession(stat.ephemeralOwner())) {
                var node = state.tree().find(path);
                keep(byChildren, path, node == null ? 0 : node.childCount());
            }
        });
        boolean complete = false;
        while (!complete) {
            complete = walk.step(NODES_PER_STEP);
        }
    }

    private void keep(List<Sized> largest, String path, long size) {
        if (size > 0
                && (largest.size() < top
                        || (top > 0 && size > largest.get(top - 1).size()))) {
            largest.add(new Sized(path, size));
            largest.sort(Comparator.comparingLong(Sized::size).reversed().thenComparing(Sized::path));
            if (largest.size() > top) {
                largest.remove(top);
            }
        }
    }

    private void print(RecoveredState state, int snapshots, PrintWriter out) {
        var tree = state.tree();
        line(out, "last zxid", Zxid.text(state.zxid()));
        line(out, "snapshots", Integer.toString(snapshots));
        line(out, "transactions after the newest", Long.toString(state.replayed()));
        line(out, "sessions", Integer.toString(state.sessions().size()));
        line(out, "znodes", Integer.toString(tree.nodeCount()));
        line(out, "  ephemeral", Integer.toString(tree.ephemeralCount()));
        line(out, "  containers", Integer.toString(tree.containers().size()));
        line(out, "  with a time to live", Integer.toString(tree.ttlZnodes().size()));
        line(out, "bytes of data", Long.toString(dataBytes));
        line(out, "bytes of data and paths", Long.toString(tree.approximateDataBytes()));
        line(out, "access lists", Integer.toString(tree.aclCount()));
        line(out, "digest", Long.toString(tree.digest()));
        out.println("most children:");
        byChildren.forEach(each -> out.println("  " + each.size() + " " + each.path()));
        out.println("most data, in bytes:");
        byData.forEach(each -> out.println("  " + each.size() + " " + each.path()));
    }

    private static void line(PrintWriter out, String name, String value) {
        out.println(name + ": " + value);
    }
}
