package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.spi.protocol.AppliedChange;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.spi.protocol.WriteView;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * Serves a write operation that a protocol extension defines. The write is logged as a multi transaction, as if it were
 * the only operation of an {@link ExpandedMulti}.
 */
record ExtensionWriteOperation(
        int opcode, Function<RequestReader, ExtendedWrite> decoder, ExtensionCalls calls, int txnBytesMax)
        implements WriteOperation<ExtensionWriteOperation.Write> {

    /**
     * A decoded write.
     *
     * @param encodedBytes the size of the request
     */
    record Write(
            ExtensionWriteOperation operation,
            ExtendedWrite write,
            String path,
            boolean grows,
            boolean ephemeral,
            int encodedBytes)
            implements RequestBody {

        /**
         * The worst-case ratio of heap usage to encoded size. A request may consist almost entirely of ACL entries,
         * which take about ten times their encoded size when decoded.
         */
        private static final int OBJECT_FACTOR = 10;

        @Override
        public long objectBytes() {
            return (long) OBJECT_FACTOR * encodedBytes;
        }

        @Override
        public boolean usesExtension() {
            return true;
        }

        @Override
        public List<RequestBody> origins(Outcome outcome) {
            return Collections.nCopies(outcome.parts().size(), this);
        }

        ErrorCode execute(WriteView tree) {
            return operation.calls.execute(() -> write.execute(tree));
        }

        /** Writes the response from the parts of the transaction that this write produced, up to an exclusive end. */
        void respond(Txn.Multi txn, Outcome outcome, int start, int end, JuteWriter response) {
            List<AppliedChange> changes = new ArrayList<>(end - start);
            for (int i = start; i < end; i++) {
                Txn part = txn.parts().get(i);
                Outcome result = outcome.parts().get(i);
                byte[] data = switch (part) {
                    case Txn.Create create -> create.data();
                    case Txn.SetData set -> set.data();
                    case Txn.Delete _,
                            Txn.SetAcl _,
                            Txn.Check _,
                            Txn.Multi _,
                            Txn.CreateSession _,
                            Txn.CloseSession _,
                            Txn.Rejected _ -> null;
                };
                changes.add(new AppliedChange(
                        Objects.requireNonNull(result.path()),
                        data == null ? new byte[0] : data.clone(),
                        result.stat()));
            }
            operation.calls.execute(() -> {
                write.respond(changes, new ExtensionResponse(response));
                return ErrorCode.OK;
            });
        }
    }

    @Override
    public OpCode code() {
        return OpCode.MULTI;
    }

    @Override
    public int number() {
        return opcode;
    }

    @Override
    public Write decode(JuteReader body) {
        int before = body.remaining();
        return calls.decode(
                body,
                decoder.andThen(write -> new Write(
                        this,
                        write,
                        write.path(),
                        write.grows(),
                        write.createsEphemeral(),
                        before - body.remaining())));
    }

    /** Returns true, because only the leader knows the changes. It checks each one. */
    @Override
    public boolean isAuthorized(Write request, AccessCheck check, List<Id> identities) {
        return true;
    }

    @Override
    public Txn prepare(Write request, PrepareContext context) {
        return ExpandedMulti.prepare(List.of(new MultiOperation.Part<>(this, request)), 0, context);
    }

    /** Replaces a failed multi by its error, because the response to a single write has the error in its header. */
    @Override
    public Txn finish(Txn txn) {
        if (txn instanceof Txn.Multi multi) {
            for (Txn part : multi.parts()) {
                if (part instanceof Txn.Rejected) {
                    return part;
                }
            }
        }
        return txn;
    }

    @Override
    public boolean grows(Write request) {
        return request.grows();
    }

    @Override
    public boolean makesEphemeral(Write request) {
        return request.ephemeral();
    }

    @Override
    public void writeResponse(Write request, Txn txn, Outcome outcome, JuteWriter response) {
        // The last part only marks the end of the changes.
        request.respond((Txn.Multi) txn, outcome, 0, outcome.parts().size() - 1, response);
    }
}
