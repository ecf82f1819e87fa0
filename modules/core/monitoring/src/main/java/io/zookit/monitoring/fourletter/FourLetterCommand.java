package io.zookit.monitoring.fourletter;

import java.nio.ByteBuffer;
import java.util.stream.Stream;

/** A four-letter command. */
public interface FourLetterCommand {
    /** Returns the command's four letters. */
    String name();

    /**
     * Returns whether the command needs {@link RuntimeFacts}. They are slow to collect, so another thread collects them
     * before the command runs.
     */
    default boolean needsRuntimeFacts() {
        return false;
    }

    /** Returns whether the command is available only while the server is serving clients. */
    default boolean needsLeader() {
        return true;
    }

    /** Returns the number of parameter bytes that follow the four letters. */
    default int parameterBytes() {
        return 0;
    }

    /**
     * Returns this command bound to its parameter. Called on the transport thread for commands that have
     * {@link #parameterBytes}.
     *
     * @param parameter the parameter bytes; valid only during the call
     */
    default FourLetterCommand with(ByteBuffer parameter) {
        return this;
    }

    /**
     * Runs the command and returns its response as a stream of strings of any length. The stream is evaluated lazily,
     * so a long response is sent in chunks between other clients' requests, and later chunks reflect changes made in
     * the meantime. The state thread calls this method and consumes the stream.
     *
     * @param runtime {@link RuntimeFacts#NOT_COLLECTED} unless {@link #needsRuntimeFacts} returns true
     */
    Stream<String> respond(ServerFacts facts, RuntimeFacts runtime);
}
