package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.wire.JuteWriter;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The protocol extensions of a server. Thread-safe. */
public final class Extensions {

    /** No extensions. */
    public static final Extensions NONE = new Extensions(List.of(), 0, () -> false, (name, failure) -> {});

    private final Map<Integer, ExtensionReadOperation> reads = new HashMap<>();
    private final Map<Integer, ExtensionWriteOperation> writes = new HashMap<>();
    private final Map<String, Announcement> announcements = new HashMap<>();
    private final Set<String> names = new TreeSet<>();
    private final BooleanSupplier announced;

    private record Announcement(byte[] data, boolean extendsMultiRead) {}

    /**
     * Registers extensions.
     *
     * @param txnBytesMax the maximum size of a transaction that an extension produces, without its ACLs
     * @param announced returns whether clients may discover the extensions; called on the state thread
     * @param failures receives the name and the exception when an extension fails; called on any thread
     * @throws IllegalArgumentException if a name, opcode or announcement is invalid or used twice
     */
    public Extensions(
            List<ProtocolExtension> extensions,
            int txnBytesMax,
            BooleanSupplier announced,
            BiConsumer<String, RuntimeException> failures) {
        this.announced = announced;
        Set<Integer> taken = new HashSet<>();
        for (ProtocolExtension extension : extensions) {
            String name = extension.name();
            var readers = extension.reads();
            var writers = extension.writes();
            Set<Integer> opcodes = new TreeSet<>(readers.keySet());
            opcodes.addAll(writers.keySet());
            if (opcodes.isEmpty()) {
                continue;
            }
            require(name.matches("[a-z0-9-]{1,32}") && names.add(name), name, "its name");
            for (int opcode : opcodes) {
                boolean inRange = opcode >= ProtocolExtension.OPCODE_MIN && opcode <= ProtocolExtension.OPCODE_MAX;
                require(inRange && taken.add(opcode), name, "opcode " + opcode);
            }
            ExtensionCalls calls = new ExtensionCalls(failure -> failures.accept(name, failure));
            readers.forEach((opcode, decoder) -> reads.put(opcode, new ExtensionReadOperation(opcode, decoder, calls)));
            writers.forEach((opcode, decoder) ->
                    writes.put(opcode, new ExtensionWriteOperation(opcode, decoder, calls, txnBytesMax)));
            boolean extendsMultiRead = extension.extendsMultiRead();
            extension.announcements().forEach((path, data) -> {
                require(ZnodePath.problem(path) == null && !announcements.containsKey(path), name, "the path " + path);
                announcements.put(path, new Announcement(data.clone(), extendsMultiRead));
            });
        }
    }

    private static void require(boolean valid, String name, String what) {
        if (!valid) {
            throw new IllegalArgumentException(
                    "Protocol extension " + name + ": " + what + " is invalid, or another extension uses it");
        }
    }

    /** Returns whether an extension offers the extended form of multiRead. */
    public boolean extendsMultiRead() {
        return announcements.values().stream().anyMatch(Announcement::extendsMultiRead);
    }

    /** Returns the names of the extensions that have operations. */
    public Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    @Nullable
    ExtensionReadOperation read(int opcode) {
        return reads.get(opcode);
    }

    @Nullable
    ExtensionWriteOperation write(int opcode) {
        return writes.get(opcode);
    }

    /**
     * Handles a getData request for a path at which no znode exists. If the path is one that clients read to discover
     * an extension, writes the extension's announcement as the response and returns OK. Otherwise returns NO_NODE.
     */
    ErrorCode announce(String path, Caller caller, JuteWriter response) {
        Announcement announcement = announcements.get(path);
        if (announcement == null || !announced.getAsBoolean()) {
            return ErrorCode.NO_NODE;
        }
        if (announcement.extendsMultiRead()) {
            caller.useExtendedMultiRead();
        }
        response.writeBuffer(announcement.data());
        response.writeStat(new Stat(0, 0, 0, 0, 0, 0, 0, 0, announcement.data().length, 0, 0));
        return ErrorCode.OK;
    }
}
