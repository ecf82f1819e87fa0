package io.zookit.spi.protocol;

import java.util.Map;
import java.util.function.Function;

/**
 * A plugin that adds operations to the client protocol. The server calls each method once, at startup. This is a
 * preview API.
 *
 * <p>The extension supplies one request decoder for each of its opcodes. Decoders run on several threads at once, and
 * may run more than once for a request. An opcode must be from {@link #OPCODE_MIN} to {@link #OPCODE_MAX}, and belong
 * to one extension only.
 */
public interface ProtocolExtension {

    /** The lowest opcode that an extension may use. */
    int OPCODE_MIN = 200;

    /** The highest opcode that an extension may use. */
    int OPCODE_MAX = 999;

    /**
     * Returns the extension's name, which the members of an ensemble compare to check that they all have the same
     * extension. The name consists of up to 32 lowercase letters, digits and dashes. It must change whenever the
     * encoding or the meaning of a write changes, as in {@code example-2}.
     */
    String name();

    /**
     * Returns the announcements through which clients discover the extension, as a map from a virtual znode path to its
     * data. While all members have the extension, a getData of such a path returns this data to any client, unless a
     * real znode exists there. No other operation sees these paths.
     */
    Map<String, byte[]> announcements();

    /** Returns the decoders of the read requests, by opcode. */
    Map<Integer, Function<RequestReader, ExtendedRead>> reads();

    /**
     * Returns the decoders of the write requests, by opcode. A write may be sent alone or in a multi. If an opcode has
     * both a read and a write decoder, it is decoded as a write only inside a multi.
     */
    Map<Integer, Function<RequestReader, ExtendedWrite>> writes();

    /**
     * Returns whether a connection that has received one of the announcements uses the extended form of multiRead. That
     * form also accepts exists, getChildren2 and the reads of extensions. The operations in an extended multiRead can
     * set watches. The result of a failed operation keeps the operation's type, has the error code in its header, and
     * has no body.
     */
    default boolean extendsMultiRead() {
        return false;
    }
}
