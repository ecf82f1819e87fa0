package io.zookit.launchers;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.spi.ConfigurationEvent;
import java.net.URL;

/** Applies the operator's {@code logback.xml}, at startup and whenever Logback has reloaded it. */
final class CustomLogging extends DefaultJoranConfigurator {
    private volatile boolean applying;

    /** Finds the file as Logback does and applies it. Returns false if there is none. */
    boolean apply(LoggerContext loggers) {
        setContext(loggers);
        URL file = performMultiStepConfigurationFileSearch(false);
        if (file == null) {
            return false;
        }
        apply(loggers, file);
        loggers.addConfigurationEventListener(event -> {
            // With scan="true", Logback reloads a changed file without evaluating its conditions.
            if (!applying && event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                loggers.reset();
                loggers.getStatusManager().clear();
                apply(loggers, file);
            }
        });
        return true;
    }

    private void apply(LoggerContext loggers, URL file) {
        applying = true;
        try {
            JaninoConditions reader = new JaninoConditions();
            reader.setContext(loggers);
            reader.doConfigure(file);
        } catch (JoranException | RuntimeException | LinkageError broken) {
            addError("Cannot apply " + file, broken);
        } finally {
            applying = false;
        }
        ConsoleFallback.check(loggers, file.toString());
        JournalEncoder.install(loggers);
    }
}
