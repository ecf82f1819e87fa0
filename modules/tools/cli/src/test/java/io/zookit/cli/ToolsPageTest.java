package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command reference in {@code docs/reference/tools.md} from the help texts. Footers appear only in the help. */
class ToolsPageTest {
    private static final String MARKER = "<!-- ToolsPageTest generates the rest of this page. -->\n";

    /** The options that the page describes once. */
    private static final Set<String> SHARED =
            Set.of("--help", "--version", "--auth", "--token-file", "--cert", "--key", "--cacert");

    private final StringBuilder page = new StringBuilder();

    @Test
    void thePageMatchesTheHelp() throws IOException {
        String actual = Files.readString(Path.of("../../../docs/reference/tools.md"));
        page.append(actual, 0, actual.indexOf(MARKER)).append(MARKER);
        Map<String, CommandLine> commands = TestTools.commandLine(Map.of()).getSubcommands();
        for (CommandGroups.Group group : CommandGroups.GROUPS) {
            page.append("\n## " + group.heading() + "\n");
            for (String name : group.commands()) {
                page.append("\n### " + name + "\n");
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
            page.append("\n    " + wrap(synopsis(command), "\n        ") + "\n");
        }
        List<String> paragraphs = new ArrayList<>(List.of(command.usageMessage().description()));
        // Inherited exit codes are the common ones.
        Command declared = command.userObject().getClass().getAnnotation(Command.class);
        for (String line : declared.footer()) {
            if (line.startsWith("Exit codes")) {
                paragraphs.add(line);
            }
        }
        paragraphs.forEach(
                text -> page.append("\n" + wrap(text.replaceAll("(?<= |^)--?[a-z][a-z-]*", "`$0`"), "\n") + "\n"));
        if (declared.exitCodeList().length > 0) {
            page.append("\n| Exit code | Meaning |\n| --- | --- |\n");
            for (String line : declared.exitCodeList()) {
                page.append("| " + line.replaceFirst(":", " | ") + " |\n");
            }
        }
        command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.helpCommand())
                .forEach(this::add);
    }

    private static String synopsis(CommandSpec command) {
        StringBuilder line = new StringBuilder(command.qualifiedName());
        command.positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .forEach(parameter -> line.append(word(parameter, parameter.paramLabel())));
        for (OptionSpec option : command.options()) {
            if (!option.hidden() && !SHARED.contains(option.longestName())) {
                String value = option.arity().max() > 0 ? "=" + option.paramLabel() : "";
                boolean optionalValue = option.arity().min() == 0 && !value.isEmpty();
                line.append(word(option, option.longestName() + (optionalValue ? "[" + value + "]" : value)));
            }
        }
        return line.toString();
    }

    private static String word(ArgSpec argument, String text) {
        return argument.required() || text.startsWith("[") ? " " + text : " [" + text + "]";
    }

    private static String wrap(String text, String lineBreak) {
        return text.replaceAll("\\G(?=.{111})(.{1,110}) ", "$1" + lineBreak);
    }
}
