package io.zookit.gateway;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd that a service with {@code Type=notify} has started. Java cannot send datagrams to a Unix domain
 * socket, so this class runs {@code systemd-notify}, for which the unit needs {@code NotifyAccess=all}.
 */
final class SystemdNotifier {
    /** The environment variable that systemd sets if it waits for the notification. */
    static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";

    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final int TIMEOUT_SECONDS = 30;
    private static final String FAILED =
            "Cannot notify systemd of the startup: {}. A unit with Type=notify will time out";

    private SystemdNotifier() {}

    /** Sends the notification. A failure is only logged, because a container may have inherited the variable. */
    static void notifyReady() throws InterruptedException {
        try {
            Process process =
                    new ProcessBuilder("systemd-notify", "--ready").inheritIO().start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroy();
                LOG.warn(FAILED, "systemd-notify did not finish in " + TIMEOUT_SECONDS + " s");
            } else if (process.exitValue() != 0) {
                LOG.warn(FAILED, "systemd-notify exited with " + process.exitValue());
            }
        } catch (IOException failure) {
            LOG.warn(FAILED, failure.getMessage());
        }
    }
}
