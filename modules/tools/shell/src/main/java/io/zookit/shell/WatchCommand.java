package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code watch} command, which prints the changes of a subtree as they happen. */
@Command(
        name = "watch",
        description =
                "Prints every change in a subtree until interrupted. Changes made while the client is disconnected"
                        + " are not printed.")
final class WatchCommand extends ExtendedCommand {
    /** The capacity of the event queue. When it is full, the client stops reading. */
    private static final int UNPRINTED_MAX = 1000;

    private static final int POLL_MILLIS = 100;

    @Parameters(arity = "0..1", paramLabel = "path", description = "The root of the subtree, which need not exist.")
    String path = "";

    @Option(names = "-n", paramLabel = "count", description = "Exit after this many changes.")
    long count = Long.MAX_VALUE;

    private volatile boolean over;

    @Override
    void run(Shell shell) {
        String top = shell.path(path.isEmpty() ? shell.currentPath() : path);
        BlockingQueue<WatchEvent> events = new ArrayBlockingQueue<>(UNPRINTED_MAX);
        Client client = shell.client();
        Consumer<WatchEvent> watcher = event -> put(events, event);
        try {
            Client.await(client.watch(top, WatchMode.PERSISTENT_RECURSIVE, watcher));
            shell.err().println("Watching " + top);
            for (long printed = 0; printed < count; printed++) {
                print(shell, next(shell, events));
            }
        } catch (InterruptedException interrupted) {
            shell.err().println("No longer watching " + top);
        } finally {
            // unwatch() also cancels the watch if its request is still waiting for a server. It does not affect watches
            // set by the addWatch command.
            over = true;
            client.unwatch(top, watcher);
        }
    }

    /** Waits for the next event. Fails if the session ends, because no event could arrive any more. */
    private static WatchEvent next(Shell shell, BlockingQueue<WatchEvent> events) throws InterruptedException {
        WatchEvent event = events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        while (event == null) {
            if (shell.state().isFinal()) {
                throw CommandException.failed("Stopped receiving changes: the session is " + shell.state());
            }
            event = events.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
        return event;
    }

    /** Blocks the callback thread while the queue is full. */
    private void put(BlockingQueue<WatchEvent> events, WatchEvent event) {
        try {
            boolean taken = false;
            while (!taken && !over) {
                taken = events.offer(event, POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void print(Shell shell, WatchEvent event) {
        if (json) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("type", WatchCommands.name(event.type()));
            fields.put("path", event.path());
            fields.put("zxid", "0x" + Long.toHexString(event.zxid()));
            shell.out().println(Json.text(fields));
        } else {
            shell.out()
                    .println("0x" + Long.toHexString(event.zxid()) + " " + WatchCommands.name(event.type()) + " "
                            + event.path());
        }
        shell.out().flush();
    }
}
