package io.zookit.launchers;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.helpers.NOPAppender;
import ch.qos.logback.core.spi.AppenderAttachable;
import ch.qos.logback.core.status.Status;
import java.util.ArrayList;
import java.util.List;

/** Reports a broken logging configuration, and logs to the console if it has left no working appender. */
final class ConsoleFallback {
    private ConsoleFallback() {}

    /** @param source the name of the configuration that has just been applied */
    static void check(LoggerContext context, String source) {
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        boolean works = hasWorkingAppender(root);
        List<String> errors = messages(context, Status.ERROR);
        // Logback only warns about a misspelled element or appender name.
        List<String> problems = errors.isEmpty() && !works ? messages(context, Status.WARN) : errors;
        if (problems.isEmpty()) {
            return;
        }
        if (!works) {
            root.detachAndStopAllAppenders();
            root.setLevel(Level.INFO);
            root.addAppender(ShippedLogging.console(context));
        }
        context.getLogger(ConsoleFallback.class)
                .error(
                        "The logging configuration {} is broken: {}. {}",
                        source,
                        String.join("; ", problems),
                        works ? "Parts of the log may be missing" : "Logging to the console instead");
    }

    private static List<String> messages(LoggerContext context, int level) {
        List<String> messages = new ArrayList<>();
        for (Status status : context.getStatusManager().getCopyOfStatusList()) {
            if (status.getLevel() == level) {
                messages.add(status.getMessage()
                        + (status.getThrowable() == null ? "" : " (" + status.getThrowable() + ")"));
            }
        }
        return messages;
    }

    private static boolean hasWorkingAppender(AppenderAttachable<?> parent) {
        for (var all = parent.iteratorForAppenders(); all.hasNext(); ) {
            Appender<?> appender = all.next();
            if (appender.isStarted()
                    && !(appender instanceof NOPAppender)
                    && (!(appender instanceof AsyncAppenderBase<?> async) || hasWorkingAppender(async))) {
                return true;
            }
        }
        return false;
    }
}
