package io.zookit.testserver;

import java.lang.reflect.Method;
import java.text.MessageFormat;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * A logger that writes to the SLF4J library of the application under test. It uses reflection, so that any SLF4J
 * version works. Thread-safe.
 */
final class ApplicationLogger implements System.Logger {
    private static final Map<Level, String> LEVELS = Map.of(
            Level.TRACE,
            "Trace",
            Level.DEBUG,
            "Debug",
            Level.INFO,
            "Info",
            Level.WARNING,
            "Warn",
            Level.ERROR,
            "Error");

    private final String name;
    private final Object logger;
    private final Map<Level, Method> checks = new EnumMap<>(Level.class);
    private final Map<Level, Method> writes = new EnumMap<>(Level.class);

    private ApplicationLogger(String name, Class<?> factory) throws ReflectiveOperationException {
        Method getLogger = factory.getMethod("getLogger", String.class);
        Class<?> type = getLogger.getReturnType();
        this.name = name;
        this.logger = getLogger.invoke(null, name);
        for (Map.Entry<Level, String> level : LEVELS.entrySet()) {
            checks.put(level.getKey(), type.getMethod("is" + level.getValue() + "Enabled"));
            writes.put(
                    level.getKey(),
                    type.getMethod(level.getValue().toLowerCase(Locale.ROOT), String.class, Throwable.class));
        }
    }

    /** Returns a logger of the SLF4J in the given class loader, or the JDK's logger if there is no SLF4J. */
    static System.Logger named(String name, ClassLoader application) {
        try {
            return new ApplicationLogger(name, Class.forName("org.slf4j.LoggerFactory", true, application));
        } catch (ClassNotFoundException absent) {
            return System.getLogger(name);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("Cannot get the logger " + name + " from the application's SLF4J", failure);
        }
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return Boolean.TRUE.equals(call(checks.get(level)));
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable failure) {
        call(writes.get(level), message, failure);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... arguments) {
        call(writes.get(level), arguments == null ? format : MessageFormat.format(format, arguments), null);
    }

    /** Calls an SLF4J logger method. Does nothing if the method is null, as it is for the levels ALL and OFF. */
    private @Nullable Object call(@Nullable Method method, @Nullable Object... arguments) {
        try {
            return method == null ? null : method.invoke(logger, arguments);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("The application's logger " + name + " failed", failure);
        }
    }
}
