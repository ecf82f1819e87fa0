package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.tree.Outcome;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The multi operation, which applies several writes atomically under one zxid.
 *
 * <p>As the client protocol specifies, the response header of a failed multi has error 0, and the results carry the
 * errors: 0 for the parts before the failed one, that part's own code, and RUNTIME_INCONSISTENCY for the parts after
 * it.
 */
final class MultiOperation implements WriteOperation<MultiOperation.Multi> {
    private static final int PART_HEADER_BYTES = 9;

    private final Map<OpCode, WriteOperation<?>> partOperations;
    private final Extensions extensions;

    /**
     * Creates the operation.
     *
     * @param partOperations the operations that are allowed within a multi
     */
    MultiOperation(Map<OpCode, WriteOperation<?>> partOperations, Extensions extensions) {
        this.extensions = extensions;
        this.partOperations = Map.copyOf(partOperations);
    }

    /**
     * A multi request, with its parts in order.
     *
     * @param standardBytes the encoded size of the parts that do not belong to an extension
     */
    record Multi(List<Part<?>> parts, boolean usesExtension, int standardBytes) implements RequestBody {

        @Override
        public List<RequestBody> origins(Outcome outcome) {
            return usesExtension ? ExpandedMulti.origins(parts, outcome) : requests();
        }

        @Override
        public long objectBytes() {
            long bytes = 0;
            for (Part<?> part : parts) {
                bytes += RequestObjects.WRITE_PART_BYTES + part.request().objectBytes();
            }
            return bytes;
        }

        @Override
        public List<RequestBody> requests() {
            return parts.stream().<RequestBody>map(Part::request).toList();
        }
    }

    /** One part of a multi: an operation with its request. */
    record Part<R extends RequestBody>(WriteOperation<R> operation, R request) {
        static <R extends RequestBody> Part<R> read(WriteOperation<R> operation, JuteReader body) {
            return new Part<>(operation, operation.decode(body));
        }

        Txn prepare(PrepareContext context) {
            return operation.prepare(request, context);
        }

        boolean isAuthorized(AccessCheck check, List<Id> identities) {
            return operation.isAuthorized(request, check, identities);
        }

        boolean makesEphemeral() {
            return operation.makesEphemeral(request);
        }

        boolean grows() {
            return operation.grows(request);
        }
    }

    @Override
    public OpCode code() {
        return OpCode.MULTI;
    }

    @Override
    public Multi decode(JuteReader body) {
        List<Part<?>> decoded = new ArrayList<>();
        boolean extended = false;
        int standardBytes = 0;
        MultiHeader header;
        while (!(header = MultiHeader.read(body)).done()) {
            OpCode code = OpCode.ofCode(header.type());
            ExtensionWriteOperation extension = code == null ? extensions.write(header.type()) : null;
            if (extension != null) {
                decoded.add(Part.read(extension, body));
                extended = true;
                continue;
            }
            int before = body.remaining();
            WriteOperation<?> operation = code == null ? null : partOperations.get(code);
            if (operation == null) {
                throw new WireFormatException("operation " + header.type() + " cannot be part of a multi");
            }
            decoded.add(RestoreExtension.resolve(
                    operation instanceof CreateOperation create
                            ? createPart(create, body)
                            : Part.read(operation, body)));
            standardBytes += PART_HEADER_BYTES + before - body.remaining();
        }
        return new Multi(List.copyOf(decoded), extended, standardBytes);
    }

    private Part<?> createPart(CreateOperation operation, JuteReader body) {
        CreateOperation.Create request = operation.decode(body);
        OpCode code = operation.codeAsPart(request);
        if (code == operation.code()) {
            return new Part<>(operation, request);
        }
        return new Part<>((CreateOperation) Objects.requireNonNull(partOperations.get(code)), request.withoutTtl());
    }

    @Override
    public boolean isAuthorized(Multi request, AccessCheck check, List<Id> identities) {
        return denial(request, check, identities) == null;
    }

    /** Returns a refusal whose response reports the error for the first part that is denied. */
    @Override
    public @Nullable Refusal denial(Multi request, AccessCheck check, List<Id> identities) {
        for (Part<?> part : request.parts()) {
            if (!part.isAuthorized(check, identities)) {
                // The first equal part is this one, because it would have been denied too.
                return refusal(request, ErrorCode.NO_AUTH, part::equals);
            }
        }
        return null;
    }

    @Override
    public Txn prepare(Multi request, PrepareContext context) {
        if (request.usesExtension()) {
            return ExpandedMulti.prepare(request.parts(), request.standardBytes(), context);
        }
        List<Txn> prepared = new ArrayList<>(request.parts().size());
        int before = context.pending().mark();
        boolean failed = false;
        for (Part<?> part : request.parts()) {
            Txn txn = failed ? Rejection.of(ErrorCode.RUNTIME_INCONSISTENCY) : part.prepare(context);
            if (txn instanceof Txn.Rejected(int error) && error == ErrorCode.MARSHALLING_ERROR.code()) {
                // A malformed part fails the whole request, not just that part.
                context.pending().rollback(before);
                return txn;
            }
            prepared.add(txn);
            if (txn instanceof Txn.Rejected) {
                failed = true;
            } else {
                context.pending().add(context.header(), txn);
            }
        }
        Txn.Multi whole = new Txn.Multi(List.copyOf(prepared));
        if (failed) {
            context.pending().rollback(before);
        } else {
            context.pending().markTentative(before, whole);
        }
        return whole;
    }

    @Override
    public boolean grows(Multi request) {
        return request.parts().stream().anyMatch(Part::grows);
    }

    @Override
    public boolean makesEphemeral(Multi request) {
        return request.parts().stream().anyMatch(Part::makesEphemeral);
    }

    /** Returns a refusal whose response reports the given error for the multi's first ephemeral create. */
    @Override
    public Refusal refusal(Multi request, ErrorCode reason) {
        return refusal(request, reason, Part::makesEphemeral);
    }

    /**
     * Returns a refusal whose response reports the given error for the first part that may add data. The C client
     * aborts its process if the response to a multi has no results.
     */
    @Override
    public Refusal growthRefusal(Multi request, ErrorCode reason) {
        return refusal(request, reason, Part::grows);
    }

    /** Returns a refusal whose response reports the given error for the first part. */
    @Override
    public Refusal wholeRefusal(Multi request, ErrorCode reason) {
        return refusal(request, reason, part -> true);
    }

    private Refusal refusal(Multi request, ErrorCode reason, Predicate<Part<?>> refused) {
        return Refusal.inBody(code(), response -> {
            ErrorCode error = ErrorCode.OK;
            for (Part<?> part : request.parts()) {
                if (error != ErrorCode.OK) {
                    error = ErrorCode.RUNTIME_INCONSISTENCY;
                } else if (refused.test(part)) {
                    error = reason;
                }
                MultiHeader.writeError(response, error);
            }
            MultiHeader.END.write(response);
        });
    }

    @Override
    public void writeResponse(Outcome outcome, JuteWriter response) {
        for (Outcome part : outcome.parts()) {
            writePart(part, response);
        }
        MultiHeader.END.write(response);
    }

    @Override
    public void writeResponse(Multi request, Txn txn, Outcome outcome, JuteWriter response) {
        if (request.usesExtension() && txn instanceof Txn.Multi multi) {
            ExpandedMulti.writeResponse(request.parts(), multi, outcome, response, this::writePart);
        } else {
            writeResponse(outcome, response);
        }
    }

    private void writePart(Outcome part, JuteWriter response) {
        if (part.type() == OpCode.ERROR) {
            MultiHeader.writeError(response, part.error());
            return;
        }
        OpCode resultType = switch (part.type()) {
            case CREATE2, CREATE_CONTAINER, CREATE_TTL -> OpCode.CREATE2;
            default -> part.type();
        };
        MultiHeader.result(resultType).write(response);
        WriteOperation<?> operation = partOperations.get(part.type());
        if (operation != null) {
            operation.writeResponse(part, response);
        }
    }
}
