package io.zookit.kernel.diagnostics;

import io.zookit.kernel.loading.DiscoveredPlugin;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Calls non-essential plugins with a timeout. Each call runs on its own thread, and the caller waits only for a bounded
 * time.
 *
 * @param timeoutMillis the maximum time to wait for a call
 * @param log receives a message for each call that takes longer
 */
public record TimeLimitedCalls(ThreadFactory threads, long timeoutMillis, Consumer<String> log) {

    /**
     * Runs a plugin call and waits until it finishes or times out.
     *
     * @param step the name of the operation for the log message, such as "start"
     * @return the thread that runs the call, which may still be running
     */
    public Thread call(DiscoveredPlugin plugin, String step, Runnable work) {
        Thread thread = threads.newThread(work);
        thread.start();
        try {
            thread.join(timeoutMillis);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        if (thread.isAlive()) {
            log.accept("Plugin " + plugin.name() + " in " + plugin.place() + " has not completed its "
                    + step + " after "
                    + timeoutMillis + " ms; the server continues without waiting. The call is at "
                    + StackAttribution.place(thread.getStackTrace()));
        }
        return thread;
    }
}
