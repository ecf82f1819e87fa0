package io.zookit.cli.common;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Gives a command access to its command line and output. */
public abstract class ToolCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    protected final CommandLine commandLine() {
        return Console.require(spec).commandLine();
    }

    protected final ToolContext context() {
        return (ToolContext) Console.require(spec).root().userObject();
    }

    protected final PrintWriter out() {
        return commandLine().getOut();
    }

    /** Returns a view of {@link #out} for long listings, which does not flush each line. The caller must flush either of them at the end. */
    protected final PrintWriter bufferedOut() {
        return new PrintWriter(out(), false);
    }

    protected final PrintWriter err() {
        return commandLine().getErr();
    }

    protected final ParameterException invalid(String message) {
        return new ParameterException(commandLine(), message);
    }
}
