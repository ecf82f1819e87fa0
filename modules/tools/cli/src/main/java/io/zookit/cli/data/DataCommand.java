package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import java.io.PrintWriter;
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

    /** Checks the options before the storage is opened, and throws a {@link ToolException} if the command cannot run. */
    void checkOptions(DataLocation data) {}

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
        PrintWriter out = out();
        DataLocation data = DataLocation.parse(place, context());
        checkOptions(data);
        try (OpenData opened = writes() ? data.open() : data.read()) {
            Console.printRepairs(opened, out);
            return run(opened.storage(), out);
        } finally {
            out.flush();
        }
    }
}
