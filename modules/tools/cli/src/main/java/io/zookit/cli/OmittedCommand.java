package io.zookit.cli;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Replaces a command that needs a module that the distribution omits. It accepts any arguments, and always fails. */
final class OmittedCommand implements Callable<Integer> {
    private final String message;

    private OmittedCommand(String module) {
        message = "This command needs the module " + module + ", which this distribution omits. Remove the line -"
                + module + " from its plugin list.";
    }

    /** Returns a command with the name and the description of the original. */
    static CommandSpec replacing(Command original, String module) {
        OmittedCommand command = new OmittedCommand(module);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(command).name(original.name());
        spec.usageMessage().description(original.description()).footer(command.message);
        spec.parser().stopAtUnmatched(true).unmatchedArgumentsAllowed(true);
        return spec;
    }

    @Override
    public Integer call() {
        throw new ToolException(message, ExitCodes.INVALID);
    }
}
