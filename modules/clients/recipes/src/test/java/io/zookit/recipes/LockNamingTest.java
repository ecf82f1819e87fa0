package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.CreateMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the znode names that locks share with other libraries and with earlier releases. {@code LockInteropIT} runs Curator itself. */
class LockNamingTest {
    private LocalServer server;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString()));
        client.blocking().create("/lock", null, CreateMode.PERSISTENT);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "write-0c6f7e0a-94d1-4f0e-8a3b-5d2c1b7e9f10-, false",
        "read-0c6f7e0a-94d1-4f0e-8a3b-5d2c1b7e9f10-, true",
        "7d41b0c2e95a4c7f8b3d6e1a0f2c9b58__lock__, false",
        "7d41b0c2e95a4c7f8b3d6e1a0f2c9b58__rlock__, true",
        "_c_0c6f7e0a-94d1-4f0e-8a3b-5d2c1b7e9f10-lock-, false",
        "_c_0c6f7e0a-94d1-4f0e-8a3b-5d2c1b7e9f10-__WRIT__, false",
        "_c_0c6f7e0a-94d1-4f0e-8a3b-5d2c1b7e9f10-__READ__, true",
        "unknown-library-, false"
    })
    void waitsForAForeignHolderUnlessBothAreReaders(String name, boolean reader) throws Exception {
        client.blocking().create("/lock/" + name, null, CreateMode.EPHEMERAL_SEQUENTIAL);
        assertEquals(Optional.empty(), Lock.exclusive(client, "/lock", Duration.ZERO));
        assertEquals(reader, Lock.shared(client, "/lock", Duration.ZERO).isPresent());
    }

    /** Earlier releases read the prefix; kazoo and Curator read the text before the number. */
    @Test
    void createsOneZnodeForEachNamingScheme() throws Exception {
        Lock.exclusive(client, "/lock").close();
        Lock exclusive = Lock.exclusive(client, "/lock");
        assertEquals(
                List.of("write-ID-lock-0000000003", "write-ID-__lock__0000000004", "write-ID-__WRIT__0000000005"),
                names());
        exclusive.close();
        Lock.shared(client, "/lock");
        assertEquals(
                List.of("read-ID-lock-0000000006", "read-ID-__rlock__0000000007", "read-ID-__READ__0000000008"),
                names());
    }

    private List<String> names() {
        return SequentialNames.sorted(client.blocking().children("/lock", null)).stream()
                .map(name -> name.replaceFirst("[0-9a-f]{8}-[0-9a-f-]{27}", "ID"))
                .toList();
    }

    @Test
    void ignoresChildrenWithoutASequenceNumber() throws Exception {
        client.blocking().create("/lock/owner-of-this-lock", null, CreateMode.PERSISTENT);
        assertTrue(Lock.exclusive(client, "/lock", Duration.ZERO).isPresent());
    }

    @Test
    void recognizesAnExhaustedCounter() {
        for (String name :
                List.of("a-lock-2147483647", "a-lock--2147483648", "a-__lock__-2147483647", "a--000000001")) {
            assertTrue(SequentialNames.hasOverflowed(name), name);
        }
        for (String name : List.of("a-lock-2147483646", "a-__lock__0000000000", "a-0000000001")) {
            assertFalse(SequentialNames.hasOverflowed(name), name);
        }
    }
}
