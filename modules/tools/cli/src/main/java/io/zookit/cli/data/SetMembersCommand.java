package io.zookit.cli.data;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolCommand;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces the membership in a configuration file, as the plans of {@code status} require. */
@Command(
        name = "set-members",
        description = {
            "Replace the server, group and weight entries of a zoo.cfg, and any dynamicConfigFile.",
            "The old file is kept. If the file is read-only, prints the command that installs the new one, and exits with 1."
        },
        mixinStandardHelpOptions = true)
public final class SetMembersCommand extends ToolCommand {
    @Parameters(index = "0", paramLabel = "CONFIG", description = "The zoo.cfg of the member.")
    private Path file = Path.of("");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "LINE",
            description = "A server.N, group.N, weight.N or standaloneEnabled entry, as KEY=VALUE.")
    private List<String> lines = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only check that the server would start with these entries.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw invalid(file + " is not a file. Specify the member's zoo.cfg");
        }
        for (String line : lines) {
            if (!line.matches("((server|group|weight)\\.[0-9]+|standaloneEnabled)=[!-\\[\\]-~]+")) {
                throw invalid("\"" + line + "\" is not a server.N, group.N, weight.N or standaloneEnabled entry");
            }
        }
        String text = ConfigurationEdit.withMembers(file, lines);
        Config config = Config.parse(file.toString(), text, context().serverProperties())
                .withServerId();
        String errors = config.problems().stream()
                .filter(Problem::isError)
                .map(problem -> problem.message() + " ")
                .collect(Collectors.joining());
        if (!errors.isEmpty() || config.mode() != Mode.QUORUM) {
            throw new ToolException(
                    "The server would not start as a member with these entries. " + errors + "Nothing was changed.",
                    ExitCodes.INVALID);
        }
        if (dryRun) {
            out().println("The entries are valid.");
            return ExitCodes.NORMAL;
        }
        ConfigurationEdit edit = new ConfigurationEdit(file, config.dataDir(), text);
        edit.apply(edit.prepare(System.currentTimeMillis()), out());
        return edit.isWritable() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }
}
