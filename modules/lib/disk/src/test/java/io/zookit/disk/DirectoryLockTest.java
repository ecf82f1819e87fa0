package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.StorageException;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;

/** A directory has one lock holder, within a process and across processes. */
class DirectoryLockTest {
    private static final String REFUSED = "refused";
    private static final String ACQUIRED = "acquired";

    @TempDir
    Path directory = Path.of("");

    @Test
    void attemptInTheSameProcessDoesNotReleaseTheLock() throws Exception {
        Path data = directory.resolve("data");
        try (DirectoryLock lock = DirectoryLock.acquire(new RealDisk(false), data)) {
            assertThrows(StorageException.class, () -> DirectoryLock.acquire(new RealDisk(true), lock.path()));
            assertEquals(REFUSED, inAnotherProcess(data));
        }
        assertEquals(ACQUIRED, inAnotherProcess(data));
    }

    @Test
    void aVolumeWithoutLocksIsNotReportedAsUnwritable() {
        DiskCalls disk = (DiskCalls) Proxy.newProxyInstance(
                DiskCalls.class.getClassLoader(), new Class<?>[] {DiskCalls.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("tryLock")) {
                        throw new IOException("No locks available");
                    }
                    return directory;
                });
        String message =
                String.valueOf(assertThrows(StorageException.class, () -> DirectoryLock.acquire(disk, directory))
                        .getMessage());
        assertTrue(message.contains("must support file locks"), message);
    }

    @Test
    void anotherSpellingOrALinkSharesTheLock() throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), data);
        try (DirectoryLock lock = DirectoryLock.acquire(new RealDisk(false), data)) {
            for (Path other : List.of(link, data.resolve("../data/."), directory.resolve("link/../data"))) {
                assertThrows(StorageException.class, () -> DirectoryLock.acquire(new RealDisk(false), other));
            }
            assertEquals(data.toRealPath(), lock.path());
            assertEquals(lock.path(), new RealDisk(false).createDirectories(link));
            assertEquals(REFUSED, inAnotherProcess(link));
        }
    }

    /** Each plugin bundles its own copy of these classes. */
    @Test
    void theClassesOfAnotherPluginShareTheLock() throws Exception {
        Path data = directory.resolve("data");
        try (URLClassLoader plugin = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader());
                DirectoryLock lock = DirectoryLock.acquire(new RealDisk(false), data)) {
            Class<?> other = plugin.loadClass(Attempt.class.getName());
            assertTrue(other != Attempt.class, "loaded a second time");
            assertEquals(REFUSED, attempt(other, lock.path()));
            assertEquals(REFUSED, inAnotherProcess(data));
        }
        assertEquals(ACQUIRED, attempt(Attempt.class, data));
    }

    /** The JVM releases a lock that is no longer referenced. */
    @Test
    void aLockSurvivesTheGarbageCollector() throws Exception {
        Path data = directory.resolve("data");
        try (DirectoryLock lock = DirectoryLock.acquire(new RealDisk(false), data)) {
            System.gc();
            assertThrows(StorageException.class, () -> DirectoryLock.acquire(new RealDisk(false), lock.path()));
            assertEquals(REFUSED, inAnotherProcess(data));
        }
    }

    @Test
    void aRefusalByAnotherProcessLeavesNoClaim() throws Exception {
        Path data = directory.resolve("data");
        Process holder = start(data, "hold");
        try {
            assertEquals(ACQUIRED, holder.inputReader(StandardCharsets.UTF_8).readLine());
            assertThrows(StorageException.class, () -> DirectoryLock.acquire(new RealDisk(false), data));
        } finally {
            holder.destroyForcibly().waitFor();
        }
        DirectoryLock.acquire(new RealDisk(false), data).close();
    }

    private static Object attempt(Class<?> attempt, Path data) throws ReflectiveOperationException {
        try {
            return attempt.getMethod("at", Path.class).invoke(null, data);
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        }
    }

    private static String inAnotherProcess(Path data) throws IOException, InterruptedException {
        Process process = start(data, "try");
        String firstLine = process.inputReader(StandardCharsets.UTF_8).readLine();
        assertEquals(0, process.waitFor());
        return firstLine;
    }

    private static Process start(Path data, String mode) throws IOException {
        String classPath = Stream.of(classPath())
                .map(url -> Path.of(URI.create(url.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "-Xmx32m", "-cp", classPath, Attempt.class.getName(), data.toString(), mode)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static URL[] classPath() {
        return Stream.of(Attempt.class, DirectoryLock.class, StorageException.class, Logger.class)
                .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
    }

    /** Tries to lock a directory, and prints the result. */
    public static final class Attempt {
        private Attempt() {}

        public static void main(String[] arguments) throws IOException {
            try (DirectoryLock held = DirectoryLock.acquire(new RealDisk(false), Path.of(arguments[0]))) {
                System.out.println(ACQUIRED);
                if (arguments[1].equals("hold")) {
                    // Until the test ends this process.
                    System.in.read();
                }
                held.path();
            } catch (StorageException refused) {
                System.out.println(REFUSED);
            }
        }

        public static String at(Path data) {
            try (DirectoryLock held = DirectoryLock.acquire(new RealDisk(false), data)) {
                return held.path().isAbsolute() ? ACQUIRED : "";
            } catch (StorageException refused) {
                return REFUSED;
            }
        }
    }
}
