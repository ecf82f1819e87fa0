package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the time from launching an empty server to its first acknowledged write, alternating between servers. */
final class StartTrial {
    /**
     * The name of the server variant that has no class archive, as at the first startup after the distribution is
     * unpacked.
     */
    private static final String WITHOUT_CLASSES = ServerCommand.ZOOKIT + " without its archive of classes";

    private final BenchmarkOptions options;
    private final PrintStream progress;

    StartTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Starts each server once per round, and returns the table. */
    String run() throws IOException, InterruptedException {
        List<ServerCommand> commands = new ArrayList<>();
        for (ServerCommand command : options.servers()) {
            commands.add(command);
            if (command.name().equals(ServerCommand.ZOOKIT)) {
                commands.add(command.with(WITHOUT_CLASSES, "ZOO_CLASS_ARCHIVE", "none"));
            }
        }
        TimesTable table = new TimesTable();
        for (int round = 1; round <= options.rounds(); round++) {
            for (ServerCommand command : commands) {
                long millis = firstWriteMillis(command);
                table.add(command.name(), millis);
                progress.printf("round %d, %s: %d ms%n", round, command.name(), millis);
            }
        }
        return table.print("launch to first write");
    }

    private long firstWriteMillis(ServerCommand command) throws IOException, InterruptedException {
        try (ServerResources resources = ServerResources.below(options.directory())) {
            long launched = System.nanoTime();
            try (ServerProcess server = ServerProcess.start(command, resources);
                    ClientSocket socket = ClientSocket.open(server.address())) {
                socket.create(LoadPaths.ROOT);
                return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - launched);
            }
        }
    }
}
