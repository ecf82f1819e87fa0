package io.zookit.cli.data;

import io.zookit.cli.common.Console;
import io.zookit.cli.common.DataCheck;
import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.StoredState;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.cli.config.CheckConfigCommand;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.integrity.Damage;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.StoredData;
import io.zookit.tree.BrokenSnapshotException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs the steps of startup one by one, and reports which would fail, why, and how to fix it. */
@Command(
        name = "doctor",
        description = "Diagnose why a server with this zoo.cfg does not start, and suggest fixes.",
        mixinStandardHelpOptions = true)
public final class DoctorCommand extends ToolCommand {
    private static final long ROOM_BYTES_MIN = 1L << 30;

    @Parameters(index = "0", paramLabel = "FILE", description = "The configuration file of the server.")
    private String file = "";

    private final List<String> findings = new ArrayList<>();

    /** The damage with which a member starts, and then waits for its repair. */
    private final List<String> repairable = new ArrayList<>();

    @Override
    public Integer call() {
        PrintWriter out = out();
        ToolContext context = context();
        List<Problem> problems = CheckConfigCommand.problems(file, context);
        Problem.errorsOf(problems).forEach(error -> findings.add("configuration: " + error));
        if (findings.isEmpty()) {
            DataLocation place = DataLocation.parse(file, context);
            place.directories().forEach(directory -> examine(directory, out));
            if (findings.isEmpty()) {
                examineIntegrity(place, context, out);
            }
        }
        findings.forEach(finding -> out.println("FOUND " + finding));
        repairable.forEach(finding -> out.println("FOUND " + finding));
        String starts = repairable.isEmpty()
                ? "no problems found: a server would start"
                : "a server would start, but needs a repair";
        out.println(findings.isEmpty() ? starts : "a server would not start");
        out.flush();
        return findings.isEmpty() && repairable.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    private void examine(Path directory, PrintWriter out) {
        if (!Files.exists(directory)) {
            out.println(directory + " does not exist yet; the server creates it, unless datadir.autocreate=false");
            return;
        }
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            findings.add(directory + " is not a directory that this user can write to (owner: " + owner(directory)
                    + "). Run as the server's user, or change the owner or mode");
            return;
        }
        try {
            long room = Files.getFileStore(directory).getUsableSpace();
            out.println(
                    directory + ": " + (room >> 20) + " MB left" + (room < ROOM_BYTES_MIN ? ", which is little" : ""));
            for (StoredData each : StoredData.in(directory)) {
                out.println(each.folder() + " holds stored data");
            }
        } catch (IOException e) {
            findings.add(directory + " cannot be examined: " + e);
        }
    }

    private static String owner(Path directory) {
        try {
            return Files.getOwner(directory).getName();
        } catch (IOException | UnsupportedOperationException unknown) {
            return "an unknown user";
        }
    }

    private void examineIntegrity(DataLocation place, ToolContext context, PrintWriter out) {
        Optional<String> interrupted = place.interruptedRepair();
        if (interrupted.isPresent()) {
            repairable.add("data: " + interrupted.get());
        } else if (place.hasFolder()) {
            try (DataCheck check = new DataCheck(place, context)) {
                check.readState();
                for (Damage damage : check.findings()) {
                    if (check.stopsStartup(damage)) {
                        findings.add("data: " + check.advice(damage));
                    } else if (damage.cost() == Damage.Cost.STATE) {
                        repairable.add("data: " + check.advice(damage));
                    }
                }
            } catch (StorageException e) {
                findings.add("data: " + e.getMessage());
            }
        }
        if (findings.isEmpty() && repairable.isEmpty()) {
            examineData(place, context, out);
        }
    }

    private void examineData(DataLocation place, ToolContext context, PrintWriter out) {
        try (DataLocation.Opened opened = place.read(context)) {
            Console.printRepairs(opened, out);
            StoredState state = StoredState.of(opened.storage());
            state.warnings().forEach(warning -> out.println("note: " + warning));
            out.println("state: " + Zxid.text(state.zxid()) + ", "
                    + state.tree().nodeCount() + " znodes, " + state.sessions().size() + " sessions, from "
                    + opened.storage().location());
            findings.addAll(CheckConfigCommand.newerData(place, opened.storage(), context));
        } catch (ToolException nothingThere) {
            explainEmptiness(place, context);
        } catch (StorageException | BrokenSnapshotException e) {
            findings.add("data: " + e.getMessage());
        }
    }

    /**
     * Reports the data of other storage plugins when the configured storage is empty. An empty storage is normal for a
     * new server, but is an error if another plugin has data in the same directories.
     */
    private void explainEmptiness(DataLocation place, ToolContext context) {
        Config config = place.config();
        String storage = Plugins.loadStorage(config, context.pluginSource(), Surroundings.ofMachine("tool"))
                .location();
        try {
            place.ownership()
                    .owner()
                    .filter(owner -> !owner.equals(place.storage()))
                    .ifPresent(owner -> findings.add(config.dataDir() + " belongs to the storage " + owner
                            + ". Select it with plugin.storage, or convert its data with zkTool.sh convert"));
        } catch (IOException e) {
            findings.add(config.dataDir() + " cannot be examined: " + e);
        }
        for (Path directory : place.directories()) {
            try {
                List<StoredData> others = Files.isDirectory(directory) ? StoredData.in(directory) : List.of();
                for (StoredData other : others) {
                    findings.add(other.folder() + " contains data, but the configured storage uses " + storage
                            + ", which is empty. Select the storage that wrote the data (plugin.storage), or convert the data with"
                            + " zkTool.sh convert");
                }
            } catch (IOException e) {
                findings.add(directory + " cannot be examined: " + e);
            }
        }
    }
}
