package io.zookit.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Gives a command access to its command line and output. */
abstract class ToolCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    final CommandLine commandLine() {
        return Console.require(spec).commandLine();
    }

    final ToolContext context() {
        return (ToolContext) Console.require(spec).root().userObject();
    }

    final PrintWriter out() {
        return commandLine().getOut();
    }

    final PrintWriter err() {
        return commandLine().getErr();
    }

    final ParameterException invalid(String message) {
        return new ParameterException(commandLine(), message);
    }
}
