package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes multi and multiRead. Each operation is preceded by the protocol's {@code MultiHeader} record. */
final class MultiRequests {
    private MultiRequests() {}

    static byte[] reads(OpCode operation, List<String> serverPaths) {
        RequestEncoder.Multi multi = new RequestEncoder.Multi();
        serverPaths.forEach(path -> multi.add(operation, RequestEncoder.pathWithoutWatch(path)));
        return multi.finish();
    }

    static byte[] changes(List<Change> changes, Function<Change, String> toServer) {
        RequestEncoder.Multi multi = new RequestEncoder.Multi();
        for (Change change : changes) {
            String path = toServer.apply(change);
            switch (change) {
                case Change.Create create ->
                    multi.add(
                            RequestEncoder.createOperation(create.mode()),
                            RequestEncoder.create(
                                    path, create.data(), create.acl(), create.mode(), create.ttlMillis()));
                case Change.SetData set ->
                    multi.add(OpCode.SET_DATA, RequestEncoder.setData(path, set.data(), set.version()));
                case Change.Delete delete ->
                    multi.add(OpCode.DELETE, RequestEncoder.pathAndInt(path, delete.version()));
                case Change.Check check -> multi.add(OpCode.CHECK, RequestEncoder.pathAndInt(path, check.version()));
            }
        }
        return multi.finish();
    }

    static List<DataTogether.Part> dataParts(JuteReader response) {
        return parts(response, OpCode.GET_DATA, Responses::data, DataTogether.Part::new);
    }

    /** Decodes the children of each znode, which are empty if it does not exist. Throws for any other error. */
    static List<Optional<List<String>>> childrenParts(JuteReader response) {
        return parts(response, OpCode.GET_CHILDREN, JuteReader::readStrings, (code, names) -> {
            if (code != ErrorCode.OK && code != ErrorCode.NO_NODE) {
                throw new ClientException(code, "", false, ClientException.messageOf(code, ""));
            }
            return Optional.ofNullable(names);
        });
    }

    private interface PartFactory<V, P> {
        P of(ErrorCode code, @Nullable V value);
    }

    private static <V, P> List<P> parts(
            JuteReader response, OpCode operation, Function<JuteReader, V> body, PartFactory<V, P> part) {
        List<P> parts = new ArrayList<>();
        while (true) {
            int type = response.readInt();
            boolean done = response.readBoolean();
            int error = response.readInt();
            if (done) {
                return parts;
            } else if (type == OpCode.ERROR.code()) {
                parts.add(part.of(ClientSession.codeOf(response.readInt()), null));
            } else if (type != operation.code()) {
                throw new WireFormatException("a multiRead was answered with a result of type " + type);
            } else if (error != ErrorCode.OK.code()) {
                // ClickHouse Keeper reports a failed read with an error code in the header and no body.
                parts.add(part.of(ClientSession.codeOf(error), null));
            } else {
                parts.add(part.of(ErrorCode.OK, body.apply(response)));
            }
        }
    }

    /**
     * Decodes the result of each change.
     *
     * @throws ClientException if one change was rejected, which aborts all of them
     */
    static List<Change.Result> results(JuteReader response, List<Change> changes, UnaryOperator<String> toClient) {
        List<Change.Result> results = new ArrayList<>();
        for (OpCode type = nextOperation(response); type != null; type = nextOperation(response)) {
            if (results.size() == changes.size()) {
                throw new WireFormatException(
                        "the response to a multi of " + changes.size() + " operations has too many results");
            }
            String path = changes.get(results.size()).path();
            results.add(
                    switch (type) {
                        case ERROR -> {
                            throwIfCause(ClientSession.codeOf(response.readInt()), path);
                            yield new Change.Result(path, null);
                        }
                        case CREATE -> new Change.Result(toClient.apply(response.readRequiredString()), null);
                        case CREATE2, CREATE_CONTAINER, CREATE_TTL ->
                            new Change.Result(toClient.apply(response.readRequiredString()), response.readStat());
                        case SET_DATA -> new Change.Result(path, response.readStat());
                        case DELETE, CHECK -> new Change.Result(path, null);
                        default ->
                            throw new WireFormatException(
                                    "the response to a multi has an unexpected result of type " + type);
                    });
        }
        return results;
    }

    /**
     * Throws if the code shows that this change caused the multi to fail. The codes of the other changes only mean that
     * they were not applied.
     */
    private static void throwIfCause(ErrorCode code, String path) {
        if (code != ErrorCode.OK && code != ErrorCode.RUNTIME_INCONSISTENCY) {
            throw new ClientException(code, path, false, ClientException.messageOf(code, path));
        }
    }

    /** Reads the next header and returns its operation, or {@code null} at the end. */
    private static @Nullable OpCode nextOperation(JuteReader response) {
        int type = response.readInt();
        boolean done = response.readBoolean();
        response.readInt();
        if (done) {
            return null;
        }
        OpCode known = OpCode.ofCode(type);
        if (known == null) {
            throw new WireFormatException("the response has a result of unknown type " + type);
        }
        return known;
    }
}
