package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Copies data from one storage plugin to another: the committed state as one snapshot, the later log, and the metadata
 * values. The copy is read back and compared before success is reported, and any failure leaves the target unchanged.
 * Without a target, changes the format of the snapshots in place.
 */
@Command(
        name = "convert",
        description = {
            "Copy data from one storage engine to another, which must be empty.",
            "The copy has the latest state, the sessions, the epochs and the session secret, but no older history. It"
                    + " is read back and compared, and removed if a step fails. The source is preserved. If both are in"
                    + " one data directory, the source is moved to data.until-TIME. Repeat an interrupted command."
        },
        footer = {
            "A recorded digest that differs from the computed one does not stop the conversion, because"
                    + " Apache ZooKeeper sometimes logs wrong digests.",
            "A conversion in place needs space for one more snapshot, and can be repeated after an"
                    + " interruption. It skips corrupt snapshots and then exits with 1. It exits with 2 if"
                    + " storage.mapdb.snapshotFormat names the other format."
        },
        mixinStandardHelpOptions = true)
public final class ConvertCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "The source: " + DataLocation.HELP)
    private String from = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TO", description = "The destination, in the same form.")
    private @Nullable String to;

    @Option(
            names = "--set-aside",
            description =
                    "If TO already contains data, move that to data.until-TIME. Nothing is deleted. Within one data"
                            + " directory, the command fails if TO has newer data.")
    private boolean setAside;

    @Option(
            names = "--snapshot-format",
            paramLabel = "FORMAT",
            description =
                    "The snapshot format of the mapdb storage engine: table, blocks or records. Without TO, convert the snapshots"
                            + " of FROM in place and keep its log.")
    private @Nullable String format;

    @Override
    public Integer call() throws IOException {
        ToolContext context = context();
        PrintWriter out = out();
        if (format != null && !List.of("table", "blocks", "records").contains(format)) {
            throw new ToolException(
                    "--snapshot-format must be table, blocks or records, not " + format, ExitCodes.INVALID);
        }
        if (to == null && (format == null || setAside)) {
            throw invalid("Missing required parameter: 'TO'");
        }
        DataLocation target = to == null ? DataLocation.parse(from, context) : DataLocation.parseTarget(to, context);
        DataLocation origin = DataLocation.parse(from, context);
        if (!origin.isBeside(target) && format == null) {
            // Another server keeps the storage that it has.
            target = target.resolved();
        }
        if (format != null) {
            target = SnapshotConversion.withFormat(target, format);
        }

        if (to == null && format != null) {
            try (DataLocation.Opened source = origin.open(context)) {
                Console.printRepairs(source, out);
                return new SnapshotConversion(context, target, format, out).run(source.storage())
                        ? ExitCodes.NORMAL
                        : ExitCodes.FINDINGS;
            }
        }
        new Conversion(context, origin, target, setAside, out).run();
        return ExitCodes.NORMAL;
    }
}
