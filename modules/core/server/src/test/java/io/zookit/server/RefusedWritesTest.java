package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.server.RawClient.Frame;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error codes of writes at the data limit and at low disk space. */
class RefusedWritesTest {
    private static final String DATA = "limits.dataBytes";
    private static final String DISK = "limits.freeSpaceFloorBytes";
    private static final String NO_DISK_IS_ENOUGH = "9000000000000000000";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        DATA + ",1,false,-100",
        DATA + ",1,true,-7",
        DISK + "," + NO_DISK_IS_ENOUGH + ",false,-100",
        DISK + "," + NO_DISK_IS_ENOUGH + ",true,-7"
    })
    void clientsReceiveTheConfiguredCodeAndAResultForEachOperation(String key, String value, String timeout, int code) {
        try (TestServer server = TestServer.start(directory, key, value, "limits.refuseWithOperationTimeout", timeout);
                RawClient client = RawClient.open(server.address())) {
            assertEquals(code, client.create("/a", "", 0).error());
            assertEquals(List.of(0, code, -2), errors(checkAndCreateTwice(client)));
            assertEquals(0, client.exists("/", false).error());
        }
    }

    private static Frame checkAndCreateTwice(RawClient client) {
        return client.call(OpCode.MULTI, writer -> {
            header(writer, OpCode.CHECK);
            writer.writeString("/");
            writer.writeInt(-1);
            for (String path : List.of("/a", "/b")) {
                header(writer, OpCode.CREATE);
                writer.writeString(path);
                writer.writeBuffer(new byte[0]);
                writer.writeAcls(Acl.OPEN_UNSAFE);
                writer.writeInt(0);
            }
            header(writer, OpCode.ERROR);
        });
    }

    private static void header(JuteWriter writer, OpCode operation) {
        writer.writeInt(operation.code());
        writer.writeBoolean(operation == OpCode.ERROR);
        writer.writeInt(-1);
    }

    private static List<Integer> errors(Frame response) {
        assertEquals(0, response.error());
        JuteReader body = JuteReader.of(response.body());
        List<Integer> errors = new ArrayList<>();
        while (true) {
            body.readInt();
            if (body.readBoolean()) {
                return errors;
            }
            body.readInt();
            errors.add(body.readInt());
        }
    }
}
