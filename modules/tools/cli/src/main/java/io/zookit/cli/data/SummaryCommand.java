package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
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
    void checkOptions(DataLocation data) {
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
        state.forEachZnode((path, data, acl, stat) -> {
            int length = data == null ? 0 : data.remaining();
            dataBytes += length;
            keep(byData, path, length);
            if (!EphemeralOwner.isSession(stat.ephemeralOwner())) {
                var node = state.tree().find(path);
                keep(byChildren, path, node == null ? 0 : node.childCount());
            }
        });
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
        out.println("last zxid: " + Zxid.text(state.zxid()));
        out.println("snapshots: " + snapshots);
        out.println("transactions after the newest: " + state.replayed());
        out.println("sessions: " + state.sessions().size());
        out.println("znodes: " + tree.nodeCount());
        out.println("  ephemeral: " + tree.ephemeralCount());
        out.println("  containers: " + tree.containers().size());
        out.println("  with a time to live: " + tree.ttlZnodes().size());
        out.println("bytes of data: " + dataBytes);
        out.println("bytes of data and paths: " + tree.approximateDataBytes());
        out.println("access lists: " + tree.aclCount());
        out.println("digest: " + tree.digest());
        out.println("most children:");
        byChildren.forEach(each -> out.println("  " + each.size() + " " + each.path()));
        out.println("most data, in bytes:");
        byData.forEach(each -> out.println("  " + each.size() + " " + each.path()));
    }
}
