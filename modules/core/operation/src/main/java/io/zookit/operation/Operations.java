package io.zookit.operation;

import io.zookit.model.OpCode;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.ControlRequest;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The registry of supported operations, by opcode. Requests with other opcodes fail with UNIMPLEMENTED. */
public final class Operations {
    private final Map<OpCode, Operation<?>> byCode = new EnumMap<>(OpCode.class);
    private final Operation<?> changes = new GetChangesOperation();
    private final Operation<?> control;
    private final Operation<?> extendedMultiRead;
    private final Extensions extensions;

    /** Registers the operations of a server that cannot be drained and has no leadership to transfer. */
    public Operations() {
        this(MemberControl.NONE, Extensions.NONE);
    }

    /** Registers the operations of the client protocol and its extensions. */
    public Operations(MemberControl member, Extensions extensions) {
        this(member, ReloadControl.NONE, QueryControl.NONE, extensions);
    }

    /** Creates the operations of a server that can reload its configuration and run queries. */
    public Operations(MemberControl member, ReloadControl reloads, QueryControl queries, Extensions extensions) {
        this.extensions = extensions;
        extendedMultiRead = new ExtendedMultiReadOperation(extensions);
        control = new ControlOperation(member, reloads, queries);
        Map<OpCode, WriteOperation<?>> partsOfMulti = new EnumMap<>(OpCode.class);
        List<WriteOperation<?>> writes = List.of(
                new CreateOperation(OpCode.CREATE),
                new CreateOperation(OpCode.CREATE2),
                new CreateOperation(OpCode.CREATE_CONTAINER),
                new CreateOperation(OpCode.CREATE_TTL),
                new DeleteOperation(),
                new SetDataOperation(),
                new SetAclOperation(),
                new ReconfigOperation(),
                new CloseSessionOperation());
        for (WriteOperation<?> write : writes) {
            byCode.put(write.code(), write);
        }
        for (OpCode part : List.of(
                OpCode.CREATE,
                OpCode.CREATE2,
                OpCode.CREATE_CONTAINER,
                OpCode.CREATE_TTL,
                OpCode.DELETE,
                OpCode.SET_DATA)) {
            partsOfMulti.put(part, (WriteOperation<?>) byCode.get(part));
        }
        partsOfMulti.put(OpCode.CHECK, new CheckOperation());
        byCode.put(OpCode.MULTI, new MultiOperation(partsOfMulti, extensions));
        List<ReadOperation<?>> reads = List.of(
                new ExistsOperation(),
                new GetDataOperation(extensions),
                new GetAclOperation(),
                new GetChildrenOperation(OpCode.GET_CHILDREN),
                new GetChildrenOperation(OpCode.GET_CHILDREN2, true),
                new SyncOperation(),
                new PingOperation(),
                new WatchesOperation(OpCode.CHECK_WATCHES),
                new WatchesOperation(OpCode.REMOVE_WATCHES),
                new SetWatchesOperation(OpCode.SET_WATCHES),
                new SetWatchesOperation(OpCode.SET_WATCHES2),
                new AddWatchOperation(),
                new MultiReadOperation(),
                new GetEphemeralsOperation(),
                new GetAllChildrenNumberOperation(),
                new WhoAmIOperation(),
                new SaslOperation());
        for (ReadOperation<?> read : reads) {
            byCode.put(read.code(), read);
        }
    }

    /**
     * Looks up an operation by its numeric opcode.
     *
     * @return the operation, or {@code null} if it is not supported
     */
    public @Nullable Operation<?> find(int code) {
        if (code == ChangesRequest.NUMBER) {
            return changes;
        }
        if (code == ControlRequest.NUMBER) {
            return control;
        }
        OpCode known = OpCode.ofCode(code);
        if (known != null) {
            return byCode.get(known);
        }
        Operation<?> read = extensions.read(code);
        return read == null ? extensions.write(code) : read;
    }

    /** Like {@link #find}, for a client that uses the extended form of multiRead. */
    public @Nullable Operation<?> findExtended(int code) {
        return code == OpCode.MULTI_READ.code() ? extendedMultiRead : find(code);
    }

    /**
     * Returns the extended multiRead for a request whose length does not sufficiently limit the number of its reads.
     *
     * @param exceeded called if a request has more than {@code readsMax} reads; the request then counts as malformed
     */
    public Operation<?> boundedMultiRead(int readsMax, Runnable exceeded) {
        return new ExtendedMultiReadOperation(extensions, readsMax, exceeded);
    }
}
