package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.health.Fields;
import io.zookit.json.JsonWriter;
import io.zookit.model.Zxid;
import io.zookit.tree.Znode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints one snapshot file as text, or as JSON for disk usage viewers. Implements {@code zkSnapShotToolkit.sh}. */
@Command(
        name = "snapshot",
        description = "Print the znodes and sessions of one snapshot file.",
        mixinStandardHelpOptions = true)
public final class SnapshotFileCommand extends ToolCommand {
    private static final int FIRST_INODE = 1001;
    private static final int HEX_DIGITS_MIN = 14;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US)
            .withZone(ZoneId.systemDefault());

    @Option(names = "-d", description = "Print the data of each znode too, in Base64.")
    private boolean withData;

    @Option(
            names = {"--json", "-json"},
            description = "Print names and sizes as JSON, which ncdu -f reads.")
    private boolean json;

    @Parameters(paramLabel = "FILE", description = "The file, such as version-2/snapshot.100000001.")
    private String file = "";

    @Override
    public Integer call() throws IOException {
        PrintWriter out = bufferedOut();
        RecoveredState state = read(file, context(), ExitCodes.INVALID);
        if (json) {
            printJson(state, out);
        } else {
            printText(state, out);
        }
        out.flush();
        return ExitCodes.NORMAL;
    }

    /**
     * Loads the state from a snapshot file.
     *
     * @param exitCodeWhenMissing the exit code of the corresponding Apache ZooKeeper tool for a missing file
     */
    static RecoveredState read(String file, ToolContext context, int exitCodeWhenMissing) throws IOException {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
            throw new ToolException(
                    "File '" + path.toAbsolutePath() + "' does not exist or is not readable.", exitCodeWhenMissing);
        }
        return StoredFile.of(path).state(context);
    }

    private void printText(RecoveredState state, PrintWriter out) {
        // Add one to match Apache ZooKeeper, which counts the root twice in this output and in the metric znode_count.
        out.println("ZNode Details (count=" + (state.tree().nodeCount() + 1) + "):");
        new SubtreeSizes(state.tree()).forEach((path, sum) -> {
            Znode znode = state.tree().find(path);
            if (znode != null) {
                out.println("----");
                out.println(path);
                print(znode, out);
            }
        });
        out.println("----");
        out.println("Session Details (sid, timeout, ephemeralCount):");
        state.sessions()
                .forEach((id, timeout) -> out.println("0x" + Long.toHexString(id) + ", " + timeout + ", "
                        + state.tree().ephemerals(id).size()));
        out.println("----");
        out.println("Last zxid: " + Zxid.text(state.zxid()));
    }

    private void print(Znode znode, PrintWriter out) {
        out.println("  cZxid = " + hex(znode.czxid()));
        out.println("  ctime = " + time(znode.ctime()));
        out.println("  mZxid = " + hex(znode.mzxid()));
        out.println("  mtime = " + time(znode.mtime()));
        out.println("  pZxid = " + hex(znode.pzxid()));
        out.println("  cversion = " + znode.cversion());
        out.println("  dataVersion = " + znode.version());
        out.println("  aclVersion = " + znode.aversion());
        out.println("  ephemeralOwner = " + hex(znode.ephemeralOwner()));
        int length = Math.max(0, znode.dataLength());
        if (withData) {
            ByteBuffer data = ByteBuffer.wrap(znode.content(), length == 0 ? 0 : znode.dataOffset(), length);
            out.println("  data = "
                    + StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(data)));
        } else {
            out.println("  dataLength = " + length);
        }
    }

    private static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    private static String hex(long number) {
        String digits = Long.toHexString(number);
        return "0x" + "0".repeat(Math.max(0, HEX_DIGITS_MIN - digits.length())) + digits;
    }

    /** Prints ncdu's export format, in which a directory is an array of its own entry followed by its contents. */
    private static void printJson(RecoveredState state, PrintWriter out) {
        Fields header = new Fields()
                .put("progname", "zkSnapShotToolkit.sh")
                .put("progver", "1")
                .put("timestamp", System.currentTimeMillis());
        out.print("[1,0," + JsonWriter.text(header.map(), JsonWriter.Style.COMPACT));
        int[] open = {0};
        int[] inode = {FIRST_INODE};
        new SubtreeSizes(state.tree()).forEach((path, sum) -> {
            // Keep one array open for each ancestor of this znode.
            out.print("]".repeat(open[0] - sum.depth()));
            open[0] = sum.depth();
            out.print(',');
            if (sum.descendants() > 0) {
                out.print('[');
                open[0]++;
            }
            String name = path.equals("/") ? path : path.substring(path.lastIndexOf('/') + 1);
            Fields entry =
                    new Fields().put("name", name).put("asize", sum.ownBytes()).put("dsize", sum.ownBytes());
            out.print(JsonWriter.text(entry.put("dev", 0).put("ino", inode[0]++).map(), JsonWriter.Style.COMPACT));
        });
        out.print("]".repeat(open[0] + 1));
    }
}
