package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the list of commands in {@code docs/reference/tools.md} from the help texts. Options and details appear only in the help. */
class ToolsPageTest {
    private static final String MARKER = "<!-- ToolsPageTest generates the rest of this page. -->\n";

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageMatchesTheHelp() throws IOException {
        String actual = Files.readString(Path.of("../../../docs/reference/tools.md"));
        page.append(actual, 0, actual.indexOf(MARKER)).append(MARKER);
        Map<String, CommandLine> commands = TestTools.commandLine(Map.of()).getSubcommands();
        for (CommandGroups.Group group : CommandGroups.GROUPS) {
            page.append("\n## " + group.heading() + "\n\n| Command | Purpose |\n| --- | --- |\n");
            for (String name : group.commands()) {
                add(commands.get(name).getCommandSpec());
            }
        }
        Files.writeString(Path.of("target/tools.md"), page);
        assertTrue(
                actual.contentEquals(page),
                "The page is out of date. Run: cp modules/tools/cli/target/tools.md docs/reference/tools.md");
    }

    private void add(CommandSpec command) {
        if (command.subcommands().isEmpty()) {
            String purpose = command.usageMessage().description()[0].replaceAll("(?<= )--?[a-z][a-z-]*", "`$0`");
            page.append("| `" + synopsis(command) + "` | " + purpose + " |\n");
        }
        command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.helpCommand())
                .forEach(this::add);
    }

    /** Returns the name of a command with its operands. */
    private static String synopsis(CommandSpec command) {
        StringBuilder line = new StringBuilder(command.qualifiedName().replace("zkTool.sh ", ""));
        for (ArgSpec operand : command.positionalParameters()) {
            if (!operand.hidden()) {
                String label = operand.paramLabel();
                line.append(operand.required() || label.startsWith("[") ? " " + label : " [" + label + "]");
            }
        }
        return line.toString();
    }
}
