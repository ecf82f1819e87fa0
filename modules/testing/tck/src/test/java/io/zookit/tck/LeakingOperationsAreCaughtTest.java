package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.spi.PluginContext;
import io.zookit.spi.protocol.AppliedChange;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.ResponseWriter;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Operations that omit the READ check must fail {@link ProtocolExtensionContract}. */
class LeakingOperationsAreCaughtTest {
    private static final String PATH = "/sample";

    @Test
    void readsOfAnyPartOfAZnode() {
        for (Function<ZnodeView, Object> part : List.<Function<ZnodeView, Object>>of(
                node -> node.data().length,
                node -> node.data()[0] == 42,
                node -> node.stat().mzxid(),
                node -> node.childNames().size())) {
            assertThrows(
                    AssertionError.class,
                    contract(new Read(PATH, part), null)::aReadRevealsNothingWithoutReadPermission);
        }
        contract(new Read(PATH, node -> node.allows(Permissions.READ) ? node.data().length : 0), null)
                .aReadRevealsNothingWithoutReadPermission();
    }

    @Test
    void writesThatCopyReturnOrTestData() {
        for (Function<WriteView, ErrorCode> body : List.<Function<WriteView, ErrorCode>>of(
                tree -> tree.create("/copy", tree.find(PATH).data(), Acl.OPEN_UNSAFE, CreateMode.PERSISTENT),
                tree -> tree.setData(PATH, tree.find(PATH).data()),
                tree -> tree.find(PATH).data()[0] == 0 ? ErrorCode.OK : ErrorCode.BAD_VERSION)) {
            assertThrows(
                    AssertionError.class,
                    contract(null, new Write(PATH, body))::aWriteRevealsNothingWithoutReadPermission);
        }
        contract(null, new Write(PATH, tree -> tree.setData(PATH, new byte[1])))
                .aWriteRevealsNothingWithoutReadPermission();
    }

    private record Read(String path, Function<ZnodeView, Object> part) implements ExtendedRead {
        @Override
        public ErrorCode execute(ReadView tree, ResponseWriter response) {
            response.writeString(part.apply(tree.find(path)).toString());
            return ErrorCode.OK;
        }
    }

    private record Write(String path, Function<WriteView, ErrorCode> body) implements ExtendedWrite {
        @Override
        public ErrorCode execute(WriteView tree) {
            return body.apply(tree);
        }

        @Override
        public void respond(List<AppliedChange> changes, ResponseWriter response) {
            changes.stream()
                    .filter(change -> change.path().equals(path))
                    .forEach(change -> response.writeBuffer(change.data()));
        }
    }

    private record Extension(
            String name,
            Map<String, byte[]> announcements,
            Map<Integer, Function<RequestReader, ExtendedRead>> reads,
            Map<Integer, Function<RequestReader, ExtendedWrite>> writes)
            implements ProtocolExtension, ProtocolExtensionProvider {
        @Override
        public String id() {
            return name;
        }

        @Override
        public ProtocolExtension create(PluginContext context) {
            return this;
        }
    }

    private static ProtocolExtensionContract contract(ExtendedRead read, ExtendedWrite write) {
        return new ProtocolExtensionContract() {
            @Override
            protected ProtocolExtensionProvider provider() {
                return new Extension("leak", Map.of(), Map.of(700, request -> read), Map.of(700, request -> write));
            }

            @Override
            protected List<ProtocolExtensionContract.SampleRequest> samples() {
                return List.of(new ProtocolExtensionContract.SampleRequest(700, List.of()));
            }
        };
    }
}
