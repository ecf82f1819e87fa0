package io.zookit.kernel.systemd;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Reports the startup of a service with {@code Type=notify} to systemd. Java cannot send datagrams to a Unix domain
 * socket, so this class runs {@code systemd-notify}, for which the unit needs {@code NotifyAccess=all}. Thread-safe.
 */
public final class SystemdNotifier {
    private static final int TIMEOUT_SECONDS = 30;
    private static final int EXTENSION_INTERVAL_SECONDS = 10;
    /** With the last extension, a startup has 30 minutes, as in the Helm chart. A hung one must not block a boot or a package upgrade forever. */
    private static final int EXTENSIONS_MAX = 150;

    private static final String EXTENSION = "EXTEND_TIMEOUT_USEC=" + TimeUnit.MINUTES.toMicros(5);

    /**
     * systemd drops a message whose sender has exited. {@code systemd-notify} waits for the delivery only since version 246, which added
     * {@code --no-block}. With an older one, this script repeats the message from a process that stays alive. systemd ignores the lines
     * that {@code logger} puts around the tag.
     */
    private static final String REPEAT_BEFORE_246 = """
            systemd-notify --no-block --version > /dev/null 2>&1 ||
              { echo .; sleep 30; } | logger --udp --socket "$NOTIFY_SOCKET" --tag "\n$1\n"
            """;

    private final boolean enabled;
    private final CountDownLatch ready = new CountDownLatch(1);

    /** Creates a notifier that does nothing unless the environment of the process names systemd's socket. */
    public SystemdNotifier(Map<String, String> environment) {
        this.enabled = environment.containsKey("NOTIFY_SOCKET");
    }

    /** Keeps extending the unit's start timeout until {@link #notifyReady} is called, to about 30 minutes at most. */
    public void extendTimeoutUntilReady(ThreadFactory threads) {
        if (enabled) {
            // Logging may not be configured yet. notifyReady reports a lasting failure.
            Runnable extension = () -> {
                var _ = send(EXTENSION, EXTENSION);
            };
            threads.newThread(() -> extendTimeout(extension, EXTENSION_INTERVAL_SECONDS))
                    .start();
        }
    }

    /** Reports that the startup is complete. A failure is only logged, because a container may have inherited the variable. */
    public void notifyReady() {
        ready.countDown();
        if (enabled) {
            send("--ready", "READY=1")
                    .ifPresent(failure -> LoggerFactory.getLogger(SystemdNotifier.class)
                            .warn(
                                    "Cannot notify systemd of the startup: {}. A unit with Type=notify will time out",
                                    failure));
        }
    }

    void extendTimeout(Runnable extension, int intervalSeconds) {
        try {
            for (int i = 0; i < EXTENSIONS_MAX; i++) {
                extension.run();
                if (ready.await(intervalSeconds, TimeUnit.SECONDS)) {
                    return;
                }
            }
            LoggerFactory.getLogger(SystemdNotifier.class)
                    .warn(
                            "The startup is not complete, and may time out in five minutes. Check the disks, or raise the unit's TimeoutStartSec");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends a message, for which {@code systemd-notify} takes the given argument. Returns the reason for a failure. */
    private static Optional<String> send(String argument, String message) {
        try {
            Process process =
                    new ProcessBuilder("systemd-notify", argument).inheritIO().start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroy();
                return Optional.of("systemd-notify did not finish in " + TIMEOUT_SECONDS + " s");
            }
            if (process.exitValue() != 0) {
                return Optional.of("systemd-notify exited with " + process.exitValue());
            }
            new ProcessBuilder("sh", "-c", REPEAT_BEFORE_246, "sh", message)
                    .inheritIO()
                    .start();
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of("the thread was interrupted");
        }
    }
}
