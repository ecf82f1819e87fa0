package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/**
 * Base class of the commands that work on the stored data of one server. It opens the storage for the duration of the
 * command.
 */
abstract class DataCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "LOCATION", description = "The data location: " + DataLocation.HELP)
    private String place = "";

    /**
     * Runs the command on the open storage.
     *
     * @return the exit code
     */
    abstract int run(Storage storage, PrintWriter out);

    /**
     * Runs the command without opening the storage, which a running server may have locked.
     *
     * @return the exit code, or {@code null} if the storage has to be opened
     */
    @Nullable
    Integer runWithoutOpening(DataLocation data, ToolContext context, PrintWriter out) {
        return null;
    }

    /**
     * Validates the options before any data is accessed.
     *
     * @throws ToolException if one is invalid
     */
    void checkOptions() {}

    /** Returns the data location as given on the command line. */
    final String place() {
        return place;
    }

    /** Returns whether {@link #run} may change the storage. */
    boolean writes() {
        return false;
    }

    @Override
    public final Integer call() {
        checkOptions();
        PrintWriter out = out();

        ToolContext context = context();
        DataLocation data = DataLocation.parse(place, context);
        Integer done = runWithoutOpening(data, context, out);
        if (done != null) {
            out.flush();
            return done;
        }
        try (OpenData opened = writes() ? data.open() : data.read()) {
            Console.printRepairs(opened, out);
            return run(opened.storage(), out);
        } finally {
            out.flush();
        }
    }
}
