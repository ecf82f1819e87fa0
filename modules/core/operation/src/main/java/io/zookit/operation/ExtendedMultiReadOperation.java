package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The extended multiRead operation, which also accepts exists, getChildren2 and reads defined by protocol extensions,
 * and can set watches. See {@link io.zookit.spi.protocol.ProtocolExtension#extendsMultiRead}.
 */
final class ExtendedMultiReadOperation implements ReadOperation<ExtendedMultiReadOperation.MultiRead> {

    private final Map<Integer, ReadOperation<PathRequest>> standard = Map.of(
            OpCode.EXISTS.code(), new ExistsOperation(),
            OpCode.GET_DATA.code(), new GetDataOperation(Extensions.NONE),
            OpCode.GET_CHILDREN.code(), new GetChildrenOperation(OpCode.GET_CHILDREN),
            OpCode.GET_CHILDREN2.code(), new GetChildrenOperation(OpCode.GET_CHILDREN2));

    private final Extensions extensions;
    private final int readsMax;
    private final Runnable exceeded;

    ExtendedMultiReadOperation(Extensions extensions) {
        this(extensions, Integer.MAX_VALUE, () -> {});
    }

    ExtendedMultiReadOperation(Extensions extensions, int readsMax, Runnable exceeded) {
        this.extensions = extensions;
        this.readsMax = readsMax;
        this.exceeded = exceeded;
    }

    record MultiRead(List<Part> parts, ResponseSize size) implements RequestBody {

        @Override
        public long objectBytes() {
            return parts.size() * 2L * RequestObjects.READ_PART_BYTES;
        }

        @Override
        public List<RequestBody> requests() {
            return parts.stream().map(Part::request).toList();
        }
    }

    /** One read of the request. */
    interface Part {

        RequestBody request();

        int resultType();

        long measure(ReadContext context, ExtensionWork work);

        ErrorCode serve(ReadContext context, ExtensionWork work, JuteWriter response);
    }

    private record StandardPart(ReadOperation<PathRequest> operation, PathRequest request) implements Part {

        @Override
        public int resultType() {
            return operation.number();
        }

        @Override
        public long measure(ReadContext context, ExtensionWork work) {
            return context.isReadable(request.path()) ? Math.max(0, operation.responseBytes(request, context)) : 0;
        }

        @Override
        public ErrorCode serve(ReadContext context, ExtensionWork work, JuteWriter response) {
            return operation.respond(request, context, response);
        }
    }

    private record ExtensionPart(ExtensionReadOperation operation, ExtensionReadOperation.Read request)
            implements Part {

        @Override
        public int resultType() {
            return request.resultType();
        }

        @Override
        public long measure(ReadContext context, ExtensionWork work) {
            return operation.measure(request, context, work);
        }

        @Override
        public ErrorCode serve(ReadContext context, ExtensionWork work, JuteWriter response) {
            return operation.serve(request, context, work, response);
        }
    }

    @Override
    public OpCode code() {
        return OpCode.MULTI_READ;
    }

    @Override
    public MultiRead decode(JuteReader body) {
        List<Part> parts = new ArrayList<>();
        MultiHeader header;
        while (!(header = MultiHeader.read(body)).done()) {
            if (parts.size() == readsMax) {
                exceeded.run();
                throw new WireFormatException("a multiRead has more than " + readsMax + " reads");
            }
            parts.add(decode(header.type(), body));
        }
        return new MultiRead(List.copyOf(parts), new ResponseSize());
    }

    private Part decode(int opcode, JuteReader body) {
        ReadOperation<PathRequest> operation = standard.get(opcode);
        if (operation != null) {
            MultiReadOperation.Part part =
                    RestoreExtension.resolve(new MultiReadOperation.Part(operation, operation.decode(body)));
            return new StandardPart(part.operation(), part.request());
        }
        ExtensionReadOperation extension = extensions.read(opcode);
        if (extension == null) {
            throw new WireFormatException("operation " + opcode + " cannot be part of a multiRead");
        }
        return new ExtensionPart(extension, extension.decode(body));
    }

    @Override
    public ErrorCode respond(MultiRead request, ReadContext context, JuteWriter response) {
        responseBytes(request, context);
        return request.size().withinLimit(context, work -> serve(request, context, work, response));
    }

    private static ErrorCode serve(MultiRead request, ReadContext context, ExtensionWork work, JuteWriter response) {
        for (Part part : request.parts()) {
            int start = response.size();
            new MultiHeader(part.resultType(), false, ErrorCode.OK.code()).write(response);
            ErrorCode error = part.serve(context, work, response);
            if (error == ErrorCode.MARSHALLING_ERROR) {
                return error;
            }
            if (error != ErrorCode.OK) {
                response.truncate(start);
                new MultiHeader(part.resultType(), false, error.code()).write(response);
            }
        }
        MultiHeader.END.write(response);
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(MultiRead request, ReadContext context) {
        return request.size().bytes(context, work -> {
            long bytes = 0;
            for (Part part : request.parts()) {
                bytes += part.measure(context, work);
            }
            return bytes;
        });
    }
}
