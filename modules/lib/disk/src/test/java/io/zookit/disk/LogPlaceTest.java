package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogPlaceTest {
    private boolean syncFails;

    private final DiskCalls disk = (DiskCalls) Proxy.newProxyInstance(
            DiskCalls.class.getClassLoader(), new Class<?>[] {DiskCalls.class}, (proxy, method, arguments) -> {
                if (syncFails && method.getName().equals("forceDirectory")) {
                    throw new IOException("Input/output error");
                }
                try {
                    return method.invoke(new RealDisk(false), arguments);
                } catch (InvocationTargetException failure) {
                    throw failure.getCause();
                }
            });

    @Test
    void aMarkerWhoseWriteFailedIsDeletedWithTheLog(@TempDir Path data, @TempDir Path log) {
        LogPlace place = new LogPlace(disk, data, log);
        syncFails = true;
        place.begins();
        syncFails = false;
        assertTrue(new LogPlace(disk, data, log).isNoted());

        place.ends();
        assertFalse(new LogPlace(disk, data, log).isNoted());
    }
}
