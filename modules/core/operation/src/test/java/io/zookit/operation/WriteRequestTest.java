package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.DataTree;
import io.zookit.tree.PendingTree;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteWriter;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteRequestTest {

    @ParameterizedTest
    @CsvSource({"1000, true, false", "100000, false, false", "100000, true, true"})
    void aLargeWriteThatMayBeForwardedCopiesItsDataOnlyWhenItIsPrepared(
            int dataBytes, boolean forwarded, boolean isDeferred) {
        byte[] data = new byte[dataBytes];
        new Random(1).nextBytes(data);
        JuteWriter encoded = new JuteWriter(64);
        encoded.writeString("/");
        encoded.writeBuffer(data);
        encoded.writeInt(-1);

        WriteRequest<?> request = assertInstanceOf(
                WriteRequest.class, Request.decode(new SetDataOperation(), 1, encoded.toByteBuffer(), 0, forwarded));

        SetDataOperation.SetData body = assertInstanceOf(SetDataOperation.SetData.class, request.body());
        assertEquals(isDeferred, body.data() == null);
        assertArrayEquals(
                data,
                assertInstanceOf(Txn.SetData.class, request.prepare(context())).data());
    }

    private static PrepareContext context() {
        LimitListener ignored = (limit, message) -> {};
        return new PrepareContext(
                new TxnHeader(1, 1, 1, 0),
                new PendingTree(new DataTree(new TreeOptions(true, false))),
                List.of(),
                true,
                false,
                (change, zxid) -> {
                    throw new AssertionError("unexpected reconfiguration");
                },
                new RequestLimits(0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, ignored),
                new AccessCheck(new AccessControl(Map.of(), Map.of(), false), ignored));
    }
}
