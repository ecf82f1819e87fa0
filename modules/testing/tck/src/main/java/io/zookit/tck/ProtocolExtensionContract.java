package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.spi.PluginKind;
import io.zookit.spi.protocol.ExtendedRead;
import io.zookit.spi.protocol.ExtendedWrite;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.protocol.ProtocolExtensionProvider;
import io.zookit.spi.protocol.RequestReader;
import io.zookit.tck.SampleTree.Visibility;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Contract test for a {@link ProtocolExtension}. This is a preview API.
 *
 * <p>The sample requests run against a tree with the znodes {@code /sample}, {@code /sample/child} and {@code /sample/child/leaf}.
 */
public abstract class ProtocolExtensionContract {

    @RegisterExtension
    static final TimeLimitedContract RULES = TimeLimitedContract.within(Duration.ofMinutes(1));

    /**
     * A valid request.
     *
     * @param fields the values that the decoder reads, in order: Byte, Boolean, Integer, Long, String, byte[], a list of ACL entries, or Stat
     */
    public record SampleRequest(int opcode, List<Object> fields) {}

    /** Constructor for subclasses. */
    protected ProtocolExtensionContract() {}

    /** Returns the provider of the extension. */
    protected abstract ProtocolExtensionProvider provider();

    /** Returns the settings of the extension by name. Omitted settings have their defaults. */
    protected Map<String, String> settings() {
        return Map.of();
    }

    /** Returns at least one request for each opcode. Each must succeed for a client with all permissions. */
    protected abstract List<SampleRequest> samples();

    private ProtocolExtension extension() {
        return PluginUnderTest.create(provider(), settings());
    }

    @Test
    @Remedy("List the provider in META-INF/services, and do not override kind().")
    void theProviderIsFound() {
        assertEquals(PluginKind.PROTOCOL, provider().kind());
        assertTrue(
                ServiceLoader.load(ProtocolExtensionProvider.class).stream()
                        .anyMatch(found -> found.type() == provider().getClass()),
                "META-INF/services does not name the provider");
    }

    @Test
    @Remedy("Correct name() or announcements() as their Javadoc specifies.")
    void theNameAndTheAnnouncementsAreValid() {
        ProtocolExtension extension = extension();
        assertTrue(extension.name().matches("[a-z0-9-]{1,32}"), extension.name());
        assertEquals(extension.name(), extension().name(), "in another instance");
        extension.announcements().keySet().forEach(path -> assertNull(ZnodePath.problem(path), path));
    }

    @Test
    @Remedy("Use opcodes from OPCODE_MIN to OPCODE_MAX in reads() and writes(), and add a sample for each.")
    void everyOpcodeIsInRangeAndHasASample() {
        Set<Integer> opcodes = new TreeSet<>(extension().reads().keySet());
        opcodes.addAll(extension().writes().keySet());
        assertFalse(opcodes.isEmpty(), "no operations");
        opcodes.forEach(opcode -> assertTrue(
                opcode >= ProtocolExtension.OPCODE_MIN && opcode <= ProtocolExtension.OPCODE_MAX, "opcode " + opcode));
        assertEquals(
                opcodes,
                new TreeSet<>(samples().stream().map(SampleRequest::opcode).toList()));
    }

    @Test
    @Remedy("Do not catch the exceptions of RequestReader.")
    void aDecoderPassesOnTheFailureOfATruncatedRequest() {
        for (SampleRequest sample : samples()) {
            for (var decoders : List.of(extension().reads(), extension().writes())) {
                Function<RequestReader, ?> decoder = decoders.get(sample.opcode());
                for (int length = 0; decoder != null && length < sample.fields().size(); length++) {
                    SampleFields truncated = new SampleFields(sample.fields().subList(0, length));
                    assertThrows(NoSuchElementException.class, () -> decoder.apply(truncated), sample::toString);
                }
            }
        }
    }

    @Test
    @Remedy("Derive the response only from the request and the tree, and give a sample that succeeds.")
    void aReadSucceedsAndCanBeRepeated() {
        forEach(extension().reads(), (sample, read) -> {
            List<Object> first = run(read, new SampleTree(Visibility.OPEN, 1));
            assertEquals(List.of(ErrorCode.OK), first.subList(0, 1), sample::toString);
            assertEquals(first, run(read, new SampleTree(Visibility.OPEN, 1)), sample::toString);
        });
    }

    @Test
    @Remedy("Return no data or children of a znode that the client may not read.")
    void aReadRevealsNothingWithoutReadPermission() {
        forEach(extension().reads(), (sample, read) -> {
            for (Visibility visibility : List.of(Visibility.UNREADABLE, Visibility.ONLY_TOP_READABLE)) {
                SampleTree tree = new SampleTree(visibility, 1);
                List<Object> result = run(read, tree);
                assertTrue(
                        !tree.readSecretData || result.equals(List.of(ErrorCode.NO_AUTH)),
                        () -> sample + " uses data without checking READ permission");
                assertEquals(result, run(read, new SampleTree(visibility, 2)), () -> sample + " " + visibility);
            }
        });
    }

    @Test
    @Remedy("Return no data or children of a znode that the client may not read.")
    void aWriteRevealsNothingWithoutReadPermission() {
        forEach(extension().writes(), (sample, write) -> {
            for (Visibility visibility : List.of(Visibility.UNREADABLE, Visibility.ONLY_TOP_READABLE)) {
                SampleTree tree = new SampleTree(visibility, 1);
                List<Object> result = run(write, tree);
                // Any other failure may depend on the data, as in a comparison with a guess.
                assertTrue(
                        !tree.readSecretData
                                || List.<Object>of(ErrorCode.OK, ErrorCode.NO_AUTH)
                                        .contains(result.get(0)),
                        () -> sample + " tests data without checking READ permission");
                assertEquals(result, run(write, new SampleTree(visibility, 2)), () -> sample + " " + visibility);
            }
        });
    }

    @Test
    @Remedy("In respond(), use only the request and the given changes, and no field that execute() sets.")
    void theResponseToAWriteDoesNotDependOnWhereItWasExecuted() {
        var writes = extension().writes();
        forEach(writes, (sample, write) -> {
            SampleTree tree = new SampleTree(Visibility.OPEN, 1);
            assertEquals(ErrorCode.OK, write.execute(tree), sample::toString);
            SampleFields onLeader = new SampleFields(List.of());
            write.respond(tree.changes, onLeader);
            SampleFields onFollower = new SampleFields(List.of());
            Objects.requireNonNull(writes.get(sample.opcode()))
                    .apply(new SampleFields(sample.fields()))
                    .respond(tree.changes, onFollower);
            assertEquals(onLeader.written, onFollower.written, sample::toString);
        });
    }

    @Test
    @Remedy("Let the ExtendedWrite declare each kind of change that it makes.")
    void aWriteDeclaresWhatItMayDo() {
        forEach(extension().writes(), (sample, write) -> {
            SampleTree tree = new SampleTree(Visibility.OPEN, 1);
            write.execute(tree);
            assertTrue(write.grows() || !tree.grew, () -> sample + " adds data");
            assertTrue(
                    write.createsEphemeral() || !tree.createdEphemeral, () -> sample + " creates an ephemeral znode");
        });
    }

    private <T> void forEach(Map<Integer, Function<RequestReader, T>> decoders, BiConsumer<SampleRequest, T> check) {
        for (SampleRequest sample : samples()) {
            Function<RequestReader, T> decoder = decoders.get(sample.opcode());
            if (decoder != null) {
                check.accept(sample, decoder.apply(new SampleFields(sample.fields())));
            }
        }
    }

    /**
     * Runs a read and returns what the client would receive: the error code, followed by the response fields on
     * success.
     */
    private static List<Object> run(ExtendedRead read, SampleTree tree) {
        SampleFields response = new SampleFields(List.of());
        ErrorCode result = read.execute(tree, response);
        return result == ErrorCode.OK ? List.of(result, response.written) : List.of(result);
    }

    /** Runs a write and returns what the client can learn: the error code, the response and the readable changes. */
    private static List<Object> run(ExtendedWrite write, SampleTree tree) {
        ErrorCode result = write.execute(tree);
        if (result != ErrorCode.OK) {
            return List.of(result);
        }
        SampleFields response = new SampleFields(List.of());
        write.respond(tree.changes, response);
        return List.of(result, response.written, tree.readableWrites());
    }
}
