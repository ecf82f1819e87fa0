package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class FailureMessagesTest {
    @Test
    void aFailedWorkloadNamesTheBrokenGuaranteeAndItsLastCalls() {
        CrashWorkload workload = InterruptedWorkload.after(1, 100, Integer.MAX_VALUE);
        try (Storage empty = DiskByteStorage.framed(new SimulatedDisk())) {
            empty.open();
            List<String> lines = workload.failure(
                            "seed 1", assertThrows(AssertionError.class, () -> workload.verify(empty)))
                    .getMessage()
                    .lines()
                    .toList();
            assertTrue(lines.get(0).startsWith("seed 1: synced records are lost"), lines::toString);
            assertTrue(lines.stream().anyMatch(line -> line.endsWith("log.sync()")), lines::toString);
            assertEquals(10, lines.size());
        }
    }

    @Test
    void aBlobThatIsLostAtAReopeningIsNamed() {
        try (ByteStorageFixture fixture = new ByteStorageFixture(
                () -> new DiskByteStorage(new SimulatedDisk()), Path.of("/data"), Path.of("/log"), new RecentCalls())) {
            fixture.storage().log().append(1, LogRecords.record(1, 10));
            fixture.storage().log().sync();
            String message = assertThrows(Throwable.class, fixture::reopen).toString();
            assertTrue(message.contains("synced bytes must survive close() and open(), but log.1.0 has 0 of"), message);
        }
    }

    @Test
    void aPermanentFileThatCompactionReplacesIsNamed(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("data.db"));
        ByteStorage plugin = new DiskByteStorage(new SimulatedDisk()) {
            @Override
            public List<Path> permanentFiles() {
                return List.of(file);
            }

            @Override
            public void reclaimSpace() throws IOException {
                Files.move(Files.createFile(directory.resolve("compacted")), file, StandardCopyOption.REPLACE_EXISTING);
            }
        };
        BlobStore blobs = new FaultyByteStorage(plugin, List.of(), new RecentCalls()).snapshots();
        String message = assertThrows(AssertionError.class, blobs::reclaimSpace).toString();
        assertTrue(message.contains("has replaced " + file), message);
    }

    @Test
    void anEngineThatCrashesOnDamageIsReportedAsUntested() {
        ByteStorageContract contract = new FramedStorageContractTest() {
            @Override
            protected boolean crashesOnDamage() {
                return true;
            }
        };
        String message = assertThrows(TestAbortedException.class, contract::damageOfTheEnginesFilesIsReportedAsDamage)
                .toString();
        assertTrue(message.contains("NOT TESTED: corrupt files"), message);
    }

    @Test
    void everyRuleHasARemedy() {
        // The messages of AuthSchemeContract include their own remedies.
        for (Class<?> contract : List.of(
                ByteStorageContract.class,
                RemoteStorageContract.class,
                StorageFilesContract.class,
                ServedStorageContract.class,
                StorageCodecContract.class,
                StorageWrapperContract.class,
                LogStoreContract.class,
                SnapshotStoreContract.class,
                ValueStoreContract.class,
                StorageArchiveContract.class,
                CrashContract.class,
                PurgeContract.class,
                UnforcedLogContract.class,
                AuthorizerContract.class,
                CutOffContract.class,
                IdentityGrantContract.class,
                ManagementContract.class,
                MetricsExporterContract.class,
                PluginPackagingContract.class,
                ProtocolExtensionContract.class,
                ServedPluginContract.class,
                SessionExpiryContract.class,
                TransportClosing.class,
                TransportConnecting.class,
                TransportMoving.class,
                TransportReceiving.class,
                TransportSending.class,
                TransportSharing.class,
                TransportStarting.class,
                TransportStopping.class)) {
            for (Method rule : contract.getDeclaredMethods()) {
                assertTrue(
                        !rule.isAnnotationPresent(Test.class)
                                || !FailureText.remedy(rule).isEmpty(),
                        rule::toString);
            }
        }
    }

    @Test
    void aNestedContractNamesItsRuleOnce() throws NoSuchMethodException {
        TimeLimitedContract rules = TimeLimitedContract.within(Duration.ofMinutes(1));
        Method rule = ByteStorageContract.class.getDeclaredMethod("theValuesOutliveTheLog");
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> rules.runRule(rule, () -> {
                    rules.runRule(rule, () -> {
                        throw new AssertionError("lost");
                    });
                    throw new AssertionError("the failure was swallowed");
                }));
        assertEquals(
                "The rule \"the values outlive the log\" of ByteStorageContract is violated: lost"
                        + FailureText.remedy(rule),
                failure.getMessage());
    }
}
