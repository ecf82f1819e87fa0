package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.operation.ExtensionWriteOperation.Write;
import io.zookit.operation.MultiOperation.Part;
import io.zookit.tree.Outcome;
import io.zookit.tree.PendingTree;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Converts a multi request that contains writes defined by protocol extensions into an ordinary multi transaction. It
 * also maps the transaction's results back to the operations of the request.
 *
 * <p>A standard operation becomes one operation in the transaction. An extension's write may become several operations,
 * so a check operation on the root znode is appended to mark the end of those operations. The server that the client is
 * connected to can therefore build the response from the request and the logged transaction alone, and servers without
 * the extension apply the transaction like any other.
 */
final class ExpandedMulti {

    private static final Txn END_MARKER = new Txn.Check(ZnodePath.ROOT, -1);

    private ExpandedMulti() {}

    /**
     * Returns the transaction, as {@link MultiOperation#prepare} does.
     *
     * @param standardBytes the encoded size of the standard parts of the request
     */
    static Txn prepare(List<Part<?>> parts, int standardBytes, PrepareContext context) {
        PendingTree pending = context.pending();
        int mark = pending.mark();
        ExpansionView view = new ExpansionView(context, standardBytes);
        for (int i = 0; i < parts.size(); i++) {
            int error = prepare(parts.get(i), view, context);
            if (error != ErrorCode.OK.code()) {
                pending.rollback(mark);
                return error == ErrorCode.MARSHALLING_ERROR.code()
                        ? new Txn.Rejected(error)
                        : failure(i, error, parts.size());
            }
        }
        Txn.Multi whole = new Txn.Multi(view.changes());
        pending.markTentative(mark, whole);
        return whole;
    }

    private static int prepare(Part<?> part, ExpansionView view, PrepareContext context) {
        if (part.request() instanceof Write write) {
            try {
                return view.expand(write, END_MARKER).code();
            } catch (ExtensionWork.Exceeded exceeded) {
                return ExtensionWork.refuse(context.limits(), context.header().sessionId())
                        .code();
            }
        }
        Txn txn = part.prepare(context);
        if (txn instanceof Txn.Rejected rejected) {
            return rejected.code();
        }
        view.add(txn);
        return ErrorCode.OK.code();
    }

    /**
     * Returns a failed multi with one placeholder or error per requested operation. The changes expanded before the
     * failure are omitted, because they may be much larger than the request.
     */
    private static Txn failure(int index, int error, int count) {
        List<Txn> parts = new ArrayList<>(Collections.nCopies(index, END_MARKER));
        parts.add(new Txn.Rejected(error));
        parts.addAll(Collections.nCopies(count - index - 1, Rejection.of(ErrorCode.RUNTIME_INCONSISTENCY)));
        return new Txn.Multi(List.copyOf(parts));
    }

    /**
     * Returns, for each operation in a successful transaction, the operation of the request that produced that
     * operation.
     */
    static List<RequestBody> origins(List<Part<?>> parts, Outcome outcome) {
        List<RequestBody> origins = new ArrayList<>();
        int index = 0;
        for (Outcome result : outcome.parts()) {
            RequestBody request = parts.get(index).request();
            origins.add(request);
            if (!(request instanceof Write) || result.type() == OpCode.CHECK) {
                index++;
            }
        }
        return origins;
    }

    /**
     * Writes one result for each part of the request.
     *
     * @param standardWriter writes the result of a successful standard part
     */
    static void writeResponse(
            List<Part<?>> parts,
            Txn.Multi txn,
            Outcome outcome,
            JuteWriter response,
            BiConsumer<Outcome, JuteWriter> standardWriter) {
        boolean rejected = txn.isRejected();
        boolean failed = false;
        int next = 0;
        for (Part<?> part : parts) {
            if (failed) {
                MultiHeader.writeError(response, ErrorCode.RUNTIME_INCONSISTENCY);
                continue;
            }
            // The operations of an extension's write extend up to its end marker. A standard part has exactly one.
            int start = next;
            while (part.request() instanceof Write && !endsExpansion(txn.parts().get(next))) {
                next++;
            }
            Outcome result = outcome.parts().get(next);
            failed = txn.parts().get(next) instanceof Txn.Rejected;
            next++;
            if (rejected) {
                MultiHeader.writeError(response, result.error());
            } else if (part.request() instanceof Write write) {
                new MultiHeader(part.operation().number(), false, ErrorCode.OK.code()).write(response);
                write.respond(txn, outcome, start, next - 1, response);
            } else {
                standardWriter.accept(result, response);
            }
        }
        MultiHeader.END.write(response);
    }

    private static boolean endsExpansion(Txn part) {
        return part instanceof Txn.Check || part instanceof Txn.Rejected;
    }
}
