package io.zookit.cli.monitor;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.health.Fields;
import io.zookit.json.JsonWriter;
import io.zookit.model.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The base class of the commands that query all members through one of them. */
@Command(
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {
            "0:The result is complete.",
            "1:The result is incomplete, or its subject does not exist.",
            "2:The arguments are invalid.",
            "3:The ensemble cannot be queried."
        })
abstract class QueryCommand extends EnsembleCommand {
    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    final boolean printsJson() {
        return json;
    }

    /** Prints a result and what is missing from it, and returns the exit code. */
    final int print(Fields result, Function<Fields, List<String>> text) {
        out().println(
                        json
                                ? JsonWriter.text(result.map(), JsonWriter.Style.ASCII)
                                : String.join(System.lineSeparator(), text.apply(result)));
        out().flush();
        List<String> gaps = new ArrayList<>();
        result.rows("missing")
                .forEach(member -> gaps.add("Server " + member.text("member") + " is missing: "
                        + Escapes.unprintable(member.text("reason")) + "."));
        if (result.flag("truncated")) {
            gaps.add("The list is truncated.");
        }
        gaps.forEach(this::inform);
        return gaps.isEmpty() ? ExitCodes.NORMAL : ExitCodes.FINDINGS;
    }

    final void inform(String line) {
        err().println(line);
        err().flush();
    }
}
