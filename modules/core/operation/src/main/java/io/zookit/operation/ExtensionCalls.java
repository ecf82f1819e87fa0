package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.wire.JuteReader;
import io.zookit.wire.WireFormatException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a protocol extension and catches its exceptions, so that an exception fails only the current request and does
 * not stop the server.
 */
record ExtensionCalls(Consumer<RuntimeException> failures) {

    /** Runs a decoder. Any failure makes the request malformed. */
    <T> T decode(JuteReader body, Function<RequestReader, T> decoder) {
        try {
            return decoder.apply(new Reader(body));
        } catch (WireFormatException malformed) {
            throw malformed;
        } catch (RuntimeException failure) {
            failures.accept(failure);
            throw new WireFormatException("a protocol extension failed to decode the request");
        }
    }

    /**
     * Runs an operation and returns its result, or SYSTEM_ERROR if it throws an exception.
     * {@link ExtensionWork.Exceeded} is rethrown.
     */
    ErrorCode execute(Supplier<ErrorCode> operation) {
        try {
            return Objects.requireNonNull(operation.get(), "the result");
        } catch (ExtensionWork.Exceeded exceeded) {
            throw exceeded;
        } catch (RuntimeException failure) {
            failures.accept(failure);
            return ErrorCode.SYSTEM_ERROR;
        }
    }

    private record Reader(JuteReader body) implements RequestReader {

        @Override
        public byte readByte() {
            return body.readByte();
        }

        @Override
        public boolean readBoolean() {
            return body.readBoolean();
        }

        @Override
        public int readInt() {
            return body.readInt();
        }

        @Override
        public long readLong() {
            return body.readLong();
        }

        @Override
        public String readString() {
            return Objects.requireNonNullElse(body.readString(), "");
        }

        @Override
        public byte @Nullable [] readBuffer() {
            return body.readBuffer();
        }

        @Override
        public List<Acl> readAcls() {
            return body.readAcls();
        }

        @Override
        public Stat readStat() {
            return body.readStat();
        }
    }
}
