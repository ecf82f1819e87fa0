package io.zookit.cli.history;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.Timestamps;
import io.zookit.cli.common.ToolException;
import io.zookit.history.HistoryFields;
import io.zookit.history.HistoryText;
import io.zookit.history.Moment;
import io.zookit.history.PastSubtree;
import io.zookit.history.PastZnode;
import io.zookit.model.Zxid;
import io.zookit.subtree.DataDiff;
import io.zookit.subtree.Plural;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a subtree as it was at a zxid or time. */
@Command(
        name = "read",
        description = "Print a znode and its descendants as they were at a zxid or time.",
        footer = "TIME is " + Moment.FORMS + ".",
        mixinStandardHelpOptions = true)
public final class ReadCommand extends HistoryQueryCommand {
    @Parameters(paramLabel = "PATH", converter = Converters.Znode.class, description = "The znode.")
    private String path = "";

    @Option(names = "--at", paramLabel = "TIME", description = "The state to read (default: the end of the log).")
    private @Nullable String at;

    @Option(names = "--no-children", description = "Omit the descendants.")
    private boolean withoutChildren;

    @Option(names = "--json", description = "Print one JSON object for each znode, with its data in Base64.")
    private boolean json;

    @Option(names = "--raw", description = "Write only the znode's data, byte for byte, to a file or pipe.")
    private boolean raw;

    @Override
    int run(HistorySource source, PrintWriter out) throws IOException {
        if (raw && context().isOutputTerminal()) {
            throw new ToolException("--raw does not write to a terminal. Redirect the output.", ExitCodes.INVALID);
        }
        Moment moment = pastMoment(source, at);
        PastSubtree subtree = source.query(history -> history.read(path, !withoutChildren && !raw, moment));
        subtree.requireZnodes(path);
        if (raw) {
            byte[] data = subtree.znodes().firstEntry().getValue().data();
            OutputStream bytes = context().standardOutput();
            bytes.write(data == null ? new byte[0] : data);
            bytes.flush();
            return ExitCodes.NORMAL;
        }
        for (PastZnode znode : subtree.znodes().values()) {
            if (json) {
                out.println(json(HistoryFields.of(znode)));
            } else {
                print(znode, out);
            }
        }
        (json ? err() : out)
                .println(Plural.znodes(subtree.znodes().size()) + " as of zxid " + Zxid.text(subtree.zxid()) + ".");
        return ExitCodes.NORMAL;
    }

    private static void print(PastZnode znode, PrintWriter out) {
        out.println(HistoryText.printable(znode.path()) + " (" + znode.type() + ", version "
                + znode.stat().version() + ", " + znode.dataBytes() + " bytes, modified "
                + Timestamps.format(znode.stat().mtime()) + ", ACL " + String.join(",", HistoryText.acl(znode.acl()))
                + ")");
        byte[] data = znode.data();
        if (data != null) {
            DataDiff.printable(data).forEach(line -> out.println("    " + line));
        }
    }
}
