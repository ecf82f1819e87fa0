package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The multiRead operation. Each read succeeds or fails independently, and none sets a watch. */
final class MultiReadOperation implements ReadOperation<MultiReadOperation.MultiRead> {
    private final Map<OpCode, ReadOperation<PathRequest>> parts = Map.of(
            OpCode.GET_DATA,
            new GetDataOperation(Extensions.NONE),
            OpCode.GET_CHILDREN,
            new GetChildrenOperation(OpCode.GET_CHILDREN));

    record MultiRead(List<Part> parts) implements RequestBody {
        @Override
        public long objectBytes() {
            return parts.size() * RequestObjects.READ_PART_BYTES;
        }

        @Override
        public List<RequestBody> requests() {
            return parts.stream().<RequestBody>map(Part::request).toList();
        }
    }

    /** One part of a multiRead: an operation with its request. */
    record Part(ReadOperation<PathRequest> operation, PathRequest request) {}

    @Override
    public OpCode code() {
        return OpCode.MULTI_READ;
    }

    @Override
    public MultiRead decode(JuteReader body) {
        List<Part> read = new ArrayList<>();
        MultiHeader header;
        while (!(header = MultiHeader.read(body)).done()) {
            OpCode code = OpCode.ofCode(header.type());
            ReadOperation<PathRequest> operation = code == null ? null : parts.get(code);
            if (operation == null) {
                throw new WireFormatException("operation " + header.type() + " cannot be part of a multiRead");
            }
            read.add(RestoreExtension.resolve(
                    new Part(operation, new PathRequest(operation.decode(body).path(), false))));
        }
        return new MultiRead(List.copyOf(read));
    }

    @Override
    public ErrorCode respond(MultiRead request, ReadContext context, JuteWriter response) {
        for (Part part : request.parts()) {
            int start = response.size();
            MultiHeader.result(part.operation().code()).write(response);
            ErrorCode error = part.operation().respond(part.request(), context, response);
            if (error == ErrorCode.MARSHALLING_ERROR) {
                return error;
            }
            if (error != ErrorCode.OK) {
                response.truncate(start);
                MultiHeader.writeError(response, error);
            }
        }
        MultiHeader.END.write(response);
        return ErrorCode.OK;
    }

    @Override
    public long responseBytes(MultiRead request, ReadContext context) {
        long bytes = 0;
        for (Part part : request.parts()) {
            bytes += part.operation().responseBytes(part.request(), context);
        }
        return bytes;
    }

    @Override
    public long readableBytes(MultiRead request, ReadContext context) {
        long bytes = 0;
        for (Part part : request.parts()) {
            if (context.isReadable(part.request().path())) {
                bytes += Math.max(0, part.operation().responseBytes(part.request(), context));
            }
        }
        return bytes;
    }
}
