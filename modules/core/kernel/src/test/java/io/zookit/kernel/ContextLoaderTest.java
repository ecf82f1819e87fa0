package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.auth.AuthExchange;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import io.zookit.spi.storage.ValueStore;
import io.zookit.storagehost.guard.GuardedStorage;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugin code runs with its own context class loader at every entry point. */
class ContextLoaderTest {
    /** Pure methods that run for every request, and accessors of parts. */
    private static final Set<String> METHODS_WITHOUT_LOADER_SWITCH = Set.of(
            "scheme",
            "valid",
            "matches",
            "expandsAuth",
            "isAttribute",
            "userName",
            "log",
            "snapshots",
            "values",
            "zxid",
            "record");

    private static final Set<Class<?>> NESTED_INTERFACES = Set.of(
            TransactionLog.class,
            SnapshotStore.class,
            SnapshotWriter.class,
            ValueStore.class,
            LogReader.class,
            AuthExchange.class);

    private final ClassLoader loader = new URLClassLoader(new URL[0]);
    private final List<String> calls = new ArrayList<>();

    @TempDir
    Path directory;

    @Test
    void everyMethodOfAStorageIsPassedOnWithTheLoaderOfThePlugin() throws Exception {
        assertEveryMethodIsDelegated(Storage.class);
    }

    @Test
    void everyMethodOfASchemeIsPassedOnAndItsExchangesHaveTheLoaderOfThePlugin() throws Exception {
        assertEveryMethodIsDelegated(AuthScheme.class);
    }

    @Test
    void aStorageWithoutALogIsNamed() {
        Object returnsNull = Proxy.newProxyInstance(
                Storage.class.getClassLoader(), new Class<?>[] {Storage.class}, (proxy, method, arguments) -> null);
        Storage wrapped = (Storage) new ContextLoader(loader).make(() -> returnsNull);
        String message = assertThrows(StorageException.class, wrapped::log).getMessage();
        assertEquals(returnsNull.getClass().getName() + " has no log: the method returned null", message);
    }

    @Test
    void readingASnapshotCountsAsProgressOfTheReadingThreadOnly() {
        PersistedStat stat = new PersistedStat(0, 0, 0, 0, 0, 0, 0, 0, 0);
        Thread other = new Thread(() -> {});
        AtomicReference<GuardedStorage> storage = new AtomicReference<>();
        List<Long> progress = new ArrayList<>();
        Object snapshots = Proxy.newProxyInstance(
                Storage.class.getClassLoader(), new Class<?>[] {SnapshotStore.class}, (proxy, method, arguments) -> {
                    for (String path : List.of("/", "/a")) {
                        ((SnapshotSink) arguments[1]).node(path, null, Acl.OPEN_UNSAFE, stat);
                        progress.add(storage.get().readProgress(Thread.currentThread()));
                        progress.add(storage.get().readProgress(other));
                    }
                    return null;
                });
        Object plugin = Proxy.newProxyInstance(
                Storage.class.getClassLoader(),
                new Class<?>[] {Storage.class},
                (proxy, method, arguments) -> snapshots);
        storage.set((GuardedStorage) new ContextLoader(loader).make(() -> plugin));

        storage.get().snapshots().read(1, (SnapshotSink) recordingProxy(SnapshotSink.class));

        assertEquals(List.of(1L, 0L, 2L, 0L), progress, "reading and other thread, after each znode");
        assertEquals(2, calls.size());
        assertEquals(0, storage.get().readProgress(Thread.currentThread()));
    }

    private void assertEveryMethodIsDelegated(Class<?> kind) throws Exception {
        Object wrapped = new ContextLoader(loader).make(() -> recordingProxy(kind));
        Set<String> expectedCalls = new TreeSet<>();
        callAll(kind, wrapped, expectedCalls);
        assertEquals(expectedCalls, new TreeSet<>(calls));
    }

    /** Calls every method of a type, and then those of the parts that it returns. */
    private void callAll(Class<?> type, Object target, Set<String> expectedCalls) throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Method[] methods = type.getMethods();
        Arrays.sort(methods, Comparator.comparing(method -> method.getName().equals("close"))); // Closes last.

        for (Method method : methods) {
            if (Modifier.isStatic(method.getModifiers())) {
                continue;
            }
            expectedCalls.add(signature(method));
            Object result = call(target, method);
            assertSame(before, Thread.currentThread().getContextClassLoader(), "after " + method);
            if (NESTED_INTERFACES.contains(method.getReturnType())) {
                callAll(method.getReturnType(), result, expectedCalls);
            }
        }
    }

    private static Object call(Object target, Method method) throws Exception {
        try {
            method.setAccessible(true);
            return method.invoke(
                    target,
                    Arrays.stream(method.getParameterTypes())
                            .map(ContextLoaderTest::defaultValue)
                            .toArray());
        } catch (InvocationTargetException failed) {
            throw new AssertionError(method + " was not delegated", failed.getCause());
        }
    }

    private Object recordingProxy(Class<?> type) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (!METHODS_WITHOUT_LOADER_SWITCH.contains(method.getName())) {
                assertSame(loader, Thread.currentThread().getContextClassLoader(), "in " + method);
            }
            calls.add(signature(method));
            Class<?> result = method.getReturnType();
            if (result == FreeSpace.class) {
                return FreeSpace.shared(1);
            }
            if (result == Optional.class) {
                return Optional.empty();
            }
            return NESTED_INTERFACES.contains(result) ? recordingProxy(result) : defaultValue(result);
        });
    }

    private static String signature(Method method) {
        return method.getName() + Arrays.toString(method.getParameterTypes());
    }

    /** A zero, false or null. */
    private static Object defaultValue(Class<?> type) {
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    @Test
    void theDriverAndTheServicesThatAPluginBundlesAreFound() throws IOException {
        assertDriverIsFound("one");
        // The next plugin's driver is found too, although DriverManager has already searched for drivers.
        assertDriverIsFound("two");
    }

    private void assertDriverIsFound(String name) throws IOException {
        Path plugin = directory.resolve("storage-" + name);
        PluginJar.module("driver." + name)
                .directive("requires transitive java.sql;")
                .directive("exports driver." + name + ";")
                .directive("provides java.sql.Driver with driver." + name + ".TinyDriver;")
                .source("driver." + name + ".TinyDriver", driverSource(name))
                .write(plugin.resolve("driver.jar"));
        PluginJar.storage("plugin." + name, name, "", """
                        try {
                          java.sql.DriverManager.getDriver("jdbc:%s:");
                        } catch (java.sql.SQLException none) {
                          throw new IllegalStateException(none);
                        }
                        if (java.util.ServiceLoader.load(java.sql.Driver.class).stream()
                            .noneMatch(each -> each.type().getName().startsWith("driver.%s."))) {
                          throw new IllegalStateException("a service of the plugin's library is not found");
                        }
                        """.formatted(name, name))
                .directive("requires driver." + name + ";")
                .directive("uses java.sql.Driver;")
                .against(plugin.resolve("driver.jar"))
                .write(plugin.resolve("plugin.jar"));
        assertEquals(List.of(), PackagingCheck.check(plugin, directory.resolve("work")));
    }

    private static String driverSource(String name) {
        return """
                package driver.%s;
                import java.sql.*;
                public final class TinyDriver implements Driver {
                  static {
                    try {
                      DriverManager.registerDriver(new TinyDriver());
                    } catch (SQLException impossible) {
                      throw new ExceptionInInitializerError(impossible);
                    }
                  }
                  public Connection connect(String url, java.util.Properties info) { return null; }
                  public boolean acceptsURL(String url) { return url.startsWith("jdbc:%s:"); }
                  public DriverPropertyInfo[] getPropertyInfo(String url, java.util.Properties info) { return new DriverPropertyInfo[0]; }
                  public int getMajorVersion() { return 1; }
                  public int getMinorVersion() { return 0; }
                  public boolean jdbcCompliant() { return false; }
                  public java.util.logging.Logger getParentLogger() { return null; }
                }
                """.formatted(name, name);
    }
}
