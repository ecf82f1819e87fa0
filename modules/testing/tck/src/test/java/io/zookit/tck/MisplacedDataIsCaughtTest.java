package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.RealDisk;
import io.zookit.spi.PluginContext;
import io.zookit.spi.storage.ByteStorage;
import io.zookit.spi.storage.ByteStorageProvider;
import io.zookit.spi.storage.StorageProvider;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contracts reject a local storage whose data is not in its directories, and name that cause. */
@Tag("slow")
class MisplacedDataIsCaughtTest {
    @TempDir
    Path directory = Path.of("");

    @TempDir
    Path elsewhere = Path.of("");

    enum Mistake {
        ONE_FIXED_PLACE,
        PLACE_NAMED_AFTER_THE_PATH,
        ONLY_A_NAME_IN_THE_DIRECTORY,
        ONLY_THE_LOG_ELSEWHERE
    }

    private ByteStorageProvider provider(Mistake mistake) {
        return new ByteStorageProvider() {
            @Override
            public String id() {
                return "misplaced";
            }

            @Override
            public ByteStorage byteStorage(PluginContext context) {
                return new DiskByteStorage(new RealDisk(false)) {
                    @Override
                    public void open(Path data, Path log) throws IOException {
                        Path place = elsewhere.resolve(name(mistake, data));
                        super.open(
                                mistake == Mistake.ONLY_THE_LOG_ELSEWHERE ? data : place.resolve("data"),
                                place.resolve("log"));
                    }
                };
            }
        };
    }

    private static String name(Mistake mistake, Path data) throws IOException {
        return switch (mistake) {
            case ONE_FIXED_PLACE -> "fixed";
            case PLACE_NAMED_AFTER_THE_PATH, ONLY_THE_LOG_ELSEWHERE -> "place" + data.hashCode();
            case ONLY_A_NAME_IN_THE_DIRECTORY -> {
                Path file = Files.createDirectories(data).resolve("table");
                if (!Files.exists(file)) {
                    Files.writeString(file, UUID.randomUUID().toString());
                }
                yield Files.readString(file);
            }
        };
    }

    private ByteStorageContract byteContract(Mistake mistake) {
        ByteStorageContract contract = new ByteStorageContract() {
            @Override
            protected ByteStorageProvider provider() {
                return MisplacedDataIsCaughtTest.this.provider(mistake);
            }
        };
        contract.directory = directory;
        return contract;
    }

    @ParameterizedTest
    @EnumSource
    void bothContractsNameTheLocation(Mistake mistake) {
        StorageFilesContract files = new StorageFilesContract() {
            @Override
            protected StorageProvider provider() {
                return MisplacedDataIsCaughtTest.this.provider(mistake);
            }
        };
        files.directory = directory;

        assertEquals(
                LocalDataCheck.REMEDY,
                assertThrows(RuleViolation.class, files::theDataIsInTheDirectories)
                        .remedy());
        assertEquals(
                LocalDataCheck.REMEDY,
                assertThrows(RuleViolation.class, byteContract(mistake)::theDataIsInTheDirectories)
                        .remedy());
    }

    @Test
    void aRemoteStorageIsReferredToItsOwnContract() {
        StorageFilesContract files = new StorageFilesContract() {
            @Override
            protected StorageProvider provider() {
                return new MemoryDatabase(RemoteBug.NONE);
            }
        };

        String remedy = assertThrows(RuleViolation.class, files::theDataIsInTheDirectories)
                .remedy();

        assertTrue(remedy.contains("RemoteStorageContract"), remedy);
    }

    @Test
    void anotherRuleThatFailsForThatReasonNamesItToo() throws Throwable {
        ByteStorageContract contract = byteContract(Mistake.ONE_FIXED_PLACE);
        Method rule = ByteStorageContract.class.getDeclaredMethod("appendedBytesAreReadUnchanged");
        contract.appendedBytesAreReadUnchanged();
        Throwable failure = assertThrows(Throwable.class, contract::appendedBytesAreReadUnchanged);

        String message = contract.explained(rule, failure).toString();

        assertTrue(message.endsWith(FailureText.REMEDY + LocalDataCheck.REMEDY), message);
    }
}
