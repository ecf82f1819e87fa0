package io.zookit.monitoring.fourletter;

import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server's trace mask and its two four-letter commands: {@code gtmk} returns the mask, and {@code stmk}, followed
 * by eight bytes, sets it.
 *
 * <p>Apache ZooKeeper uses the mask to select trace messages. Zookit has no such messages and stores the mask only for
 * tools that set it and read it back. Not thread-safe; used only by the state thread.
 */
public final class TraceMask {
    private static final int MASK_BYTES = Long.BYTES;
    /** Apache ZooKeeper's default: client requests, server packets, sessions and warnings. */
    private static final long INITIAL = 1 << 1 | 1 << 4 | 1 << 5 | 1 << 8;

    private long mask = INITIAL;

    /** Creates a mask with Apache ZooKeeper's default value. */
    public TraceMask() {}

    /** Returns the mask. */
    public long value() {
        return mask;
    }

    /** Sets the mask. */
    public void value(long wanted) {
        mask = wanted;
    }

    /** Returns the command that sets the mask. */
    FourLetterCommand stmk() {
        return new Stmk(null);
    }

    private final class Stmk implements FourLetterCommand {
        private final @Nullable Long wanted;

        Stmk(@Nullable Long wanted) {
            this.wanted = wanted;
        }

        @Override
        public String name() {
            return "stmk";
        }

        @Override
        public boolean needsLeader() {
            return false;
        }

        @Override
        public int parameterBytes() {
            return MASK_BYTES;
        }

        @Override
        public FourLetterCommand with(ByteBuffer parameter) {
            return new Stmk(parameter.getLong());
        }

        @Override
        public Stream<String> respond(ServerFacts facts, RuntimeFacts runtime) {
            mask = wanted == null ? mask : wanted;
            return Stream.of(Long.toString(mask));
        }
    }
}
