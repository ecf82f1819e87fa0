package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** Runs the tests of a storage contract one by one, as JUnit would. */
final class ContractRunner {
    private ContractRunner() {}

    /** Returns a test that passes if the contract detects the bug. */
    static DynamicTest finds(String bug, Supplier<StorageContract> contract) {
        return DynamicTest.dynamicTest(bug, () -> assertTrue(fails(contract), "no test of the contract notices it"));
    }

    /** Returns whether any test fails. A skipped test is an error in the fixture. */
    private static boolean fails(Supplier<StorageContract> contracts) throws Exception {
        for (Method test : contracts.get().getClass().getSuperclass().getDeclaredMethods()) {
            if (test.isAnnotationPresent(Test.class)) {
                StorageContract contract = contracts.get();
                contract.openStorage();
                try {
                    test.invoke(contract);
                } catch (InvocationTargetException e) {
                    assertFalse(e.getCause() instanceof TestAbortedException, () -> test.getName() + " was skipped");
                    return true;
                } finally {
                    contract.closeStorage();
                }
            }
        }
        return false;
    }
}
