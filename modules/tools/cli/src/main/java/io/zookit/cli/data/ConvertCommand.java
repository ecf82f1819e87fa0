package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.storagehost.layout.StoredData;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Copies data from one storage plugin to another: the committed state as one snapshot, the later log, and the metadata
 * values. The copy is read back and compared before success is reported, and any failure leaves the target unchanged.
 * With {@code --flatten}, the source and the target are the same storage in two layouts.
 */
@Command(
        name = "convert",
        description = {
            "Copy data from one storage engine to another, which must be empty. With --flatten, move older mapdb data to version-2.",
            "The copy has the latest state, the sessions, the epochs and the session secret, but no older history. It"
                    + " is read back and compared, and removed if a step fails. The source is preserved. If both are in"
                    + " one data directory, the source is moved to data.until-TIME. Repeat an interrupted command."
        },
        footer = {
            "A recorded digest that differs from the computed one does not stop the conversion, because"
                    + " Apache ZooKeeper sometimes logs wrong digests."
        },
        mixinStandardHelpOptions = true)
public final class ConvertCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "The source: " + DataLocation.HELP)
    private String from = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "TO", description = "The destination, in the same form.")
    private @Nullable String to;

    @Option(
            names = "--flatten",
            description =
                    "Instead of TO: move the data of mapdb from mapdb-1 directly into version-2, where ZooKeeper's backup and purge jobs then find it.")
    private boolean flatten;

    @Option(
            names = "--set-aside",
            description =
                    "If TO already contains data, move that to data.until-TIME. Nothing is deleted. Within one data"
                            + " directory, the command fails if TO has newer data.")
    private boolean setAside;

    @Override
    public Integer call() throws IOException {
        ToolContext context = context();
        PrintWriter out = out();
        if (flatten == (to != null)) {
            throw invalid(flatten ? "--flatten cannot be combined with TO" : "Missing required parameter: 'TO'");
        }
        DataLocation target = to == null ? DataLocation.parse(from, context) : DataLocation.parseTarget(to, context);
        if (flatten && !target.storage().equals(StoredData.MAPDB)) {
            throw new ToolException("--flatten applies only to mapdb, not to " + target.storage(), ExitCodes.INVALID);
        }
        DataLocation origin = flatten ? target : DataLocation.parse(from, context);
        if (!flatten && !origin.isBeside(target)) {
            // Another server keeps the storage that it has.
            target = target.resolved();
        }
        new Conversion(origin, target, setAside, flatten, out).run();
        return ExitCodes.NORMAL;
    }
}
