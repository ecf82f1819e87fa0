package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each test of {@link RemoteStorageContract} can fail, and then names the remedy for the bug. */
@Tag("slow")
class BrokenRemoteStoragesAreCaughtTest {
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void theBugIsDetectedWithItsRemedy(RemoteBug bug, @TempDir Path directory) {
        MemoryDatabaseTest contract = new MemoryDatabaseTest();
        contract.database = new MemoryDatabase(bug);
        contract.directory = directory;
        if (bug == RemoteBug.NO_SOCKET_TIMEOUT) {
            contract.patience = Duration.ofMillis(1);
        }

        String message = assertThrows(AssertionError.class, () -> {
                    try {
                        run(contract, bug.test);
                    } finally {
                        run(contract, "closeConnections");
                    }
                })
                .toString();

        assertTrue(message.substring(message.indexOf(FailureText.REMEDY)).contains(bug.remedy), message);
    }

    private static void run(RemoteStorageContract contract, String name) throws Throwable {
        Method method = RemoteStorageContract.class.getDeclaredMethod(name);
        RemoteStorageContract.RULES.runRule(method, () -> {
            try {
                method.invoke(contract);
                return null;
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        });
    }

    @Test
    void everyTestHasABrokenExample() {
        assertEquals(
                Stream.of(RemoteStorageContract.class.getDeclaredMethods())
                        .filter(method -> method.isAnnotationPresent(Test.class))
                        .map(Method::getName)
                        .collect(Collectors.toSet()),
                Stream.of(RemoteBug.values()).skip(1).map(bug -> bug.test).collect(Collectors.toSet()));
    }
}
