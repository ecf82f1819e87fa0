package io.zookit.cli;

import io.zookit.history.History;
import io.zookit.history.Moment;
import io.zookit.model.Escapes;
import io.zookit.spi.storage.HistoryException;
import io.zookit.wire.JsonWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * Base class of the commands that read past transactions and states from a server's files. They take no lock, so a
 * server may be running.
 */
abstract class HistoryQueryCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable Main main;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private HistoryOptions source = new HistoryOptions();

    /** Runs the command and returns its exit code. */
    abstract int run(PrintWriter out) throws IOException;

    @Override
    public final Integer call() throws IOException {
        PrintWriter out = line().getOut();
        try {
            return run(out);
        } catch (HistoryException failure) {
            throw new ToolException(
                    Escapes.controls(String.valueOf(failure.getMessage())),
                    switch (failure.reason()) {
                        case INVALID -> Main.EXIT_INVALID;
                        case NOT_FOUND -> Main.EXIT_FINDINGS;
                        default -> Main.EXIT_NO_DATA_ACCESS;
                    });
        } finally {
            out.flush();
            line().getErr().flush();
        }
    }

    final <T> T query(Function<History, T> query) {
        return source.query(tools(), line().getErr(), query);
    }

    /** Parses the value of an option that limits a query. */
    final @Nullable Moment moment(@Nullable String text) {
        return text == null
                ? null
                : Moment.parse(
                        text,
                        Instant.now(),
                        ZoneId.systemDefault(),
                        moment -> query(history -> history.contains(moment)));
    }

    /** Parses the value of {@code --at}, and prints how a time was interpreted. */
    final @Nullable Moment pastMoment(@Nullable String text) {
        Moment moment = moment(text);
        if (moment != null && moment.isTime()) {
            line().getErr()
                    .println("The time is "
                            + Instant.ofEpochMilli(moment.value()).atZone(ZoneId.systemDefault()) + " (" + moment
                            + ").");
            line().getErr().flush();
        }
        return moment == null ? null : moment.requirePast(Instant.now());
    }

    final String ownServer(ServerOptions options) {
        return source.ownServer(tools(), options);
    }

    final Main tools() {
        return Console.require(main);
    }

    final CommandLine line() {
        return Console.require(spec).commandLine();
    }

    /** Returns one line of JSON that is safe to print on a terminal. */
    static String json(Object fields) {
        return JsonWriter.text(fields, JsonWriter.Style.ASCII);
    }
}
