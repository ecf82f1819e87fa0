package io.zookit.testserver;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calls the methods of an object in the {@link ServerClassLoader} by name. Thread-safe.
 *
 * @param type the class that declares the methods
 * @param target the object, or {@code null} for static methods
 */
record IsolatedObject(Class<?> type, @Nullable Object target) {
    /** The class loader that all test servers in the JVM share, so that the server's classes are loaded only once. */
    private static final ClassLoader LOADER = new ServerClassLoader();

    /** Finds the bundled plugins, and those of the application. */
    static final ClassLoader PLUGINS = new PluginClassLoader(LOADER, IsolatedObject.class.getClassLoader());

    /**
     * Creates servers with a factory method of {@code IsolatedServers} in {@code zookit-junit}, and starts them. After a
     * failure, no thread, port or directory is left.
     */
    static IsolatedObject start(String factory, Object... arguments) {
        IsolatedObject servers;
        try {
            Class<?> factories = LOADER.loadClass("io.zookit.junit.IsolatedServers");
            servers = of(new IsolatedObject(factories, null).get(Object.class, factory, arguments));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("The jar of zookit-test-server contains no server", missing);
        }
        try {
            servers.call("start");
            return servers;
        } catch (RuntimeException | Error failure) {
            try {
                servers.call("close");
            } catch (RuntimeException | Error further) {
                failure.addSuppressed(further);
            }
            throw failure;
        }
    }

    private static IsolatedObject of(Object target) {
        return new IsolatedObject(target.getClass(), target);
    }

    /** Calls a method that returns a JDK type. */
    <T> T get(Class<T> result, String method, Object... arguments) {
        return result.cast(Objects.requireNonNull(call(method, arguments)));
    }

    /** Calls a method that returns an isolated object. */
    IsolatedObject object(String method) {
        return of(get(Object.class, method));
    }

    /** Calls a method that returns a list of isolated objects. */
    List<IsolatedObject> objects(String method) {
        List<?> found = get(List.class, method);
        return found.stream().map(IsolatedObject::of).toList();
    }

    /**
     * Calls a method with the servers' class loader as the context class loader. Threads that the method starts inherit
     * that class loader.
     *
     * @throws IllegalStateException if the method throws a checked exception, or an exception whose class is visible
     *     only to the servers' class loader
     */
    @Nullable
    Object call(String name, Object... arguments) {
        Method method = Arrays.stream(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type + " has no method " + name));
        method.setAccessible(true);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(LOADER);
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException failed) {
            Throwable cause = Objects.requireNonNull(failed.getCause());
            if (cause instanceof Error error) {
                throw error;
            }
            if (cause instanceof RuntimeException known && known.getClass().getClassLoader() != LOADER) {
                throw known;
            }
            throw new IllegalStateException(cause.getMessage(), cause);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
