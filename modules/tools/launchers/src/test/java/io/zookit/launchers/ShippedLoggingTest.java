package io.zookit.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.Configurator.ExecutionStatus;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.helpers.NOPAppender;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedLoggingTest {
    private static final Path SHIPPED = Path.of("../../../conf/logback.xml");

    @TempDir
    private Path directory;

    private final Exception cause = new IOException("the disk is full");
    private final Exception failure = new IllegalStateException("the log failed", cause);

    private Map<String, String> properties(Path file) {
        return new HashMap<>(
                Map.of(ShippedLogging.FILE, file.toString(), ShippedLogging.DIRECTORY, directory.toString()));
    }

    /** Compares with Logback's own interpretation of the file. */
    @Test
    void programmaticSetupMatchesTheShippedFile() throws JoranException {
        Map<String, String> fileAndConsole = properties(SHIPPED);
        fileAndConsole.putAll(Map.of(
                ShippedLogging.ROLLING, "ROLLINGFILE", ShippedLogging.NAME, "z.log", ShippedLogging.LEVEL, "DEBUG"));
        Map<String, String> silent = properties(SHIPPED);
        silent.putAll(Map.of(ShippedLogging.CONSOLE, "NONE", ShippedLogging.LEVEL, "OFF"));
        for (Map<String, String> properties : List.of(properties(SHIPPED), fileAndConsole, silent)) {
            LoggerContext here = new LoggerContext();
            LoggerContext byFile = new LoggerContext();
            properties.forEach(byFile::putProperty);
            JoranConfigurator logback = new JoranConfigurator();
            logback.setContext(byFile);
            logback.doConfigure(SHIPPED.toFile());
            List<String> expected = described(byFile);
            byFile.stop();
            assertEquals(ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY, new ShippedLogging(properties).configure(here));
            assertEquals(expected, described(here));
            here.stop();
        }
    }

    private List<String> described(LoggerContext context) {
        List<String> described = new ArrayList<>();
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        described.add(
                root.getLevel() + ", io.netty " + context.getLogger("io.netty").getLevel());
        for (Iterator<Appender<ILoggingEvent>> all = root.iteratorForAppenders(); all.hasNext(); ) {
            Appender<ILoggingEvent> appender = all.next();
            if (appender instanceof NOPAppender) {
                continue;
            }
            described.add(appender.getName() + " " + appender.getClass() + " " + appender.isStarted());
            if (appender instanceof RollingFileAppender<ILoggingEvent> file) {
                FixedWindowRollingPolicy policy = (FixedWindowRollingPolicy) file.getRollingPolicy();
                described.add(file.getFile() + " " + policy.getFileNamePattern() + " " + policy.getMinIndex() + " "
                        + policy.getMaxIndex() + " "
                        + ((SizeBasedTriggeringPolicy<ILoggingEvent>) file.getTriggeringPolicy()).getMaxFileSize());
            }
            for (ILoggingEvent event : events(context)) {
                byte[] line = ((OutputStreamAppender<ILoggingEvent>) appender)
                        .getEncoder()
                        .encode(event);
                described.add(new String(line, StandardCharsets.UTF_8));
            }
        }
        return described;
    }

    private List<ILoggingEvent> events(LoggerContext context) {
        return List.of(
                event(context, "io.zookit.server.ZookitServer", Level.INFO, null),
                event(context, "plain", Level.ERROR, failure),
                event(context, "io.zookit.Last", Level.WARN, cause));
    }

    private static LoggingEvent event(LoggerContext context, String logger, Level level, Throwable thrown) {
        LoggingEvent event =
                new LoggingEvent("caller", context.getLogger(logger), level, "port {}", thrown, new Object[] {2181});
        event.setTimeStamp(1_700_000_000_123L);
        event.setThreadName("main");
        event.setMDCPropertyMap(thrown == null ? Map.of("myid", "3") : Map.of());
        event.setCallerData(
                level.equals(Level.WARN)
                        ? new StackTraceElement[0]
                        : new StackTraceElement[] {new StackTraceElement(logger, "run", null, 7)});
        return event;
    }

    @Test
    void aFileThatWasChangedIsLeftToLogback() throws IOException {
        Path changed = directory.resolve("logback.xml");
        Files.writeString(changed, Files.readString(SHIPPED).replace("64MB", "1GB"));
        assertLeft(properties(changed));
        assertLeft(properties(directory.resolve("missing.xml")));
        assertLeft(Map.of());
    }

    @Test
    void rarePropertiesAreLeftToLogback() {
        Map<String, String> threshold = properties(SHIPPED);
        threshold.put("zookeeper.console.threshold", "WARN");
        assertLeft(threshold);
        Map<String, String> ownAppender = properties(SHIPPED);
        ownAppender.put(ShippedLogging.ROLLING, "RFAAUDIT");
        assertLeft(ownAppender);
    }

    private void assertLeft(Map<String, String> properties) {
        assertFalse(new ShippedLogging(properties).isUnmodified());
    }
}
