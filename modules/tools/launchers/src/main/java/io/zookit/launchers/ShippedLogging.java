package io.zookit.launchers;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.rolling.FixedWindowRollingPolicy;
import ch.qos.logback.core.rolling.RollingFileAppender;
import ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.status.ErrorStatus;
import ch.qos.logback.core.status.NopStatusListener;
import ch.qos.logback.core.util.FileSize;
import io.zookit.config.Config;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configures Logback in code if {@code conf/logback.xml} is unmodified, because parsing that file takes an eighth of
 * the startup time. If the file was changed, or one of its rarely used properties is set, {@link CustomLogging} reads it.
 */
@ConfiguratorRank(ShippedLogging.RANK)
public final class ShippedLogging extends ContextAwareBase implements Configurator {
    /** Runs just before Logback's XML configurator, and so after any custom configurators. */
    static final int RANK = ConfiguratorRank.NOMINAL + 1;

    static final String FILE = "logback.configurationFile";
    static final String CONSOLE = "zookit.log.console";
    static final String ROLLING = "zookit.log.rolling";
    static final String LEVEL = "zookit.log.level";
    static final String DIRECTORY = "zookeeper.log.dir";
    static final String NAME = "zookeeper.log.file";

    private static final String NONE = "NONE";
    private static final String CONSOLE_APPENDER = "CONSOLE";
    private static final String FILE_APPENDER = "ROLLINGFILE";
    private static final long FILE_MEGABYTES = 64;
    private static final int FILES_MAX = 10;

    private final Map<String, String> properties;

    /** Called by Logback, which loads this class as a service. */
    public ShippedLogging() {
        this(Config.processProperties());
    }

    ShippedLogging(Map<String, String> properties) {
        this.properties = properties;
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        context.setMDCAdapter(new ServerIdContext(context.getMDCAdapter(), Config::processProperties));
        // Logback warns about the replaced adapter.
        context.getStatusManager().clear();
        if (isUnmodified()) {
            applyShipped(context);
        } else if (!new CustomLogging().apply(context)) {
            if (properties.containsKey(FILE)) {
                context.getStatusManager().add(new ErrorStatus("The file does not exist", this));
            }
            applyShipped(context);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /** Returns whether the file and its properties are those that this class reproduces. */
    boolean isUnmodified() {
        String console = properties.getOrDefault(CONSOLE, CONSOLE_APPENDER);
        String rolling = properties.getOrDefault(ROLLING, NONE);
        boolean usual = Stream.of(NONE, CONSOLE_APPENDER).anyMatch(console::equals)
                && Stream.of(NONE, FILE_APPENDER).anyMatch(rolling::equals)
                && Stream.of("console.threshold", "log.threshold", "log.maxfilesize", "log.maxbackupindex")
                        .noneMatch(name -> properties.containsKey("zookeeper." + name));
        return usual && isAsShipped(properties.get(FILE));
    }

    private void applyShipped(LoggerContext context) {
        context.getStatusManager().add(new NopStatusListener());
        context.getLogger("io.netty").setLevel(Level.INFO);
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.toLevel(properties.getOrDefault(LEVEL, "INFO")));
        if (!NONE.equals(properties.get(CONSOLE))) {
            root.addAppender(console(context));
        }
        if (FILE_APPENDER.equals(properties.get(ROLLING))) {
            root.addAppender(file(context));
        }
        ConsoleFallback.check(context, properties.getOrDefault(FILE, "logback.xml"));
        JournalEncoder.install(context);
    }

    static Appender<ILoggingEvent> console(LoggerContext context) {
        return started(new ConsoleAppender<>(), CONSOLE_APPENDER, context);
    }

    private static boolean isAsShipped(@Nullable String file) {
        if (file == null) {
            return false;
        }
        try (InputStream shipped = ShippedLogging.class.getResourceAsStream("logback.xml")) {
            return shipped != null && Arrays.equals(shipped.readAllBytes(), Files.readAllBytes(Path.of(file)));
        } catch (IOException | InvalidPathException unreadable) {
            // The value may be a URL. Logback handles it, or reports the error.
            return false;
        }
    }

    private Appender<ILoggingEvent> file(LoggerContext context) {
        String file = properties.getOrDefault(DIRECTORY, ".") + "/" + properties.getOrDefault(NAME, "zookeeper.log");
        RollingFileAppender<ILoggingEvent> appender = new RollingFileAppender<>();
        appender.setFile(file);
        FixedWindowRollingPolicy policy = new FixedWindowRollingPolicy();
        policy.setContext(context);
        policy.setParent(appender);
        policy.setFileNamePattern(file + ".%i");
        policy.setMinIndex(1);
        policy.setMaxIndex(FILES_MAX);
        policy.start();
        appender.setRollingPolicy(policy);
        SizeBasedTriggeringPolicy<ILoggingEvent> trigger = new SizeBasedTriggeringPolicy<>();
        trigger.setContext(context);
        trigger.setMaxFileSize(new FileSize(FILE_MEGABYTES * FileSize.MB_COEFFICIENT));
        trigger.start();
        appender.setTriggeringPolicy(trigger);
        return started(appender, FILE_APPENDER, context);
    }

    private static Appender<ILoggingEvent> started(
            OutputStreamAppender<ILoggingEvent> appender, String name, LoggerContext context) {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setParent(appender);
        encoder.setPattern("%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n");
        encoder.start();
        appender.setContext(context);
        appender.setName(name);
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }
}
