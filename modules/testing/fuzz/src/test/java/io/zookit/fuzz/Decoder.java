package io.zookit.fuzz;

import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;

/**
 * A decoder under test, with the matching encoder.
 *
 * @param <T> the decoded type
 */
public interface Decoder<T> {
    /**
     * Text is copied from the transport's buffer (1), decoded as Latin-1 (1), widened if it contains a wide character
     * (2), and trimmed to its length (2).
     */
    int TEXT_ALLOCATION_FACTOR = 6;

    /** In a list, the shortest string takes five bytes on the wire, but needs an object, an array and a list slot. */
    int LIST_ALLOCATION_FACTOR = 13;

    /** Returns the name for failure messages. */
    String name();

    /**
     * Decodes the input.
     *
     * @throws io.zookit.wire.WireFormatException if the input is malformed; no other exception is allowed
     */
    T decode(JuteReader input);

    /** Encodes a decoded value. */
    void encode(T value, JuteWriter output);

    /**
     * Returns how many bytes may be allocated per input byte. At most two are retained for text, and ten for lists. The
     * rest is garbage that the JDK creates however a string is constructed.
     */
    default int allocationFactor() {
        return TEXT_ALLOCATION_FACTOR;
    }

    /** Returns whether the decoded value retains all input. Some bodies are only validated. */
    default boolean keepsAll() {
        return true;
    }
}
