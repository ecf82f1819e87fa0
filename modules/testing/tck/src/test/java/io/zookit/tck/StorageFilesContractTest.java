package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.StorageProvider;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** Verifies that correct storages pass the files contract with any write method, and that each bug is detected. */
@Tag("slow")
class StorageFilesContractTest {
    @TempDir
    Path directory;

    private StorageFilesContract contractOf(String way, boolean locks) throws IOException {
        StorageFilesContract contract = new StorageFilesContract() {
            @Override
            protected StorageProvider provider() {
                return new PlainStorageProvider();
            }

            @Override
            protected Map<String, String> settings() {
                return Map.of("way", way, "lock", Boolean.toString(locks));
            }
        };
        contract.directory = Files.createDirectories(directory.resolve(way + locks));
        return contract;
    }

    @ParameterizedTest
    @ValueSource(strings = {"channel", "descriptor", "mapped", "through"})
    void dataForcedByAnyMethodSurvives(String way) throws Exception {
        contractOf(way, true).durableDataSurvivesPowerLoss();
    }

    @Test
    void unforcedFilesAreDetectedAndNamed() throws Exception {
        StorageFilesContract contract = contractOf("never", true);
        AssertionError noticed = assertThrows(AssertionError.class, contract::durableDataSurvivesPowerLoss);
        assertTrue(
                noticed.getMessage().contains("not forced at that moment: bytes of ")
                        && noticed.getMessage().contains("data/calls"),
                noticed.getMessage());
    }

    @Test
    void aNativeStorageIsKilledInsteadAndTheReportNamesTheGap() throws Exception {
        StorageFilesContract contract = contractOf("never", true);

        contract.durableDataSurvivesAKill();
        String reason = assertThrows(TestAbortedException.class, new StorageFilesContract() {
                    @Override
                    protected StorageProvider provider() {
                        return new PlainStorageProvider();
                    }

                    @Override
                    protected boolean syncsInNativeCode() {
                        return true;
                    }
                }::durableDataSurvivesPowerLoss)
                .getMessage();
        assertTrue(reason.startsWith("NOT TESTED: power loss"), reason);
    }

    @Test
    void aKillDetectsWritesThatStayInTheProcess() throws Exception {
        StorageFilesContract contract = contractOf("buffered", true);

        AssertionError noticed = assertThrows(AssertionError.class, contract::durableDataSurvivesAKill);
        assertTrue(noticed.getMessage().startsWith("after a kill during call"), noticed.getMessage());
    }

    @Test
    void lockingIsCheckedWithinAndAcrossProcesses() throws Exception {
        contractOf("channel", true).aSecondStorageOfTheSameProcessIsRefusedAndHarmsNothing();
        contractOf("descriptor", true).aStorageOfAnotherProcessIsRefusedUntilThatProcessIsGone();
    }

    @Test
    void aMissingLockIsNoticedInOneProcessAndInTwo() throws Exception {
        StorageFilesContract one = contractOf("channel", false);
        assertEquals(
                StorageFilesContract.LOCK_REMEDY,
                assertThrows(RuleViolation.class, one::aSecondStorageOfTheSameProcessIsRefusedAndHarmsNothing)
                        .remedy());
        StorageFilesContract two = contractOf("descriptor", false);
        assertEquals(
                StorageFilesContract.LOCK_REMEDY,
                assertThrows(RuleViolation.class, two::aStorageOfAnotherProcessIsRefusedUntilThatProcessIsGone)
                        .remedy());
    }

    @Test
    void lostDataIsNotBlamedOnTheLock() throws Exception {
        Method rule =
                StorageFilesContract.class.getDeclaredMethod("aStorageOfAnotherProcessIsRefusedUntilThatProcessIsGone");
        AssertionError lost = assertThrows(
                AssertionError.class,
                contractOf("buffered", true)::aStorageOfAnotherProcessIsRefusedUntilThatProcessIsGone);
        assertTrue(FailureText.remedy(rule, lost).contains("Commit before sync()"), lost::toString);
    }
}
