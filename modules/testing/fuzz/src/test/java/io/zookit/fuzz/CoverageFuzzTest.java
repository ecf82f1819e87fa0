package io.zookit.fuzz;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.zookit.model.OpCode;
import io.zookit.operation.RequestDecoder;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;

/**
 * The decoders as targets for coverage-guided fuzzing. A build runs each target once on its stored inputs. With
 * {@code JAZZER_FUZZ=1} in the environment, the target selected by {@code -Dtest=CoverageFuzzTest#request} searches for
 * new inputs.
 */
@Tag("full")
class CoverageFuzzTest {
    private final DecoderOracle oracle = new DecoderOracle();

    @FuzzTest(maxDuration = "5m")
    void connectRequest(byte[] input) {
        oracle.any(new ConnectDecoder(), input);
    }

    @FuzzTest(maxDuration = "5m")
    void authPacket(byte[] input) {
        oracle.any(new AuthPacketDecoder(), input);
    }

    @FuzzTest(maxDuration = "5m")
    void transaction(byte[] input) {
        oracle.any(new TxnDecoder(), input);
    }

    /** The first byte chooses the operation, the others are its body. */
    @FuzzTest(maxDuration = "5m")
    void request(byte[] input) {
        if (input.length > 0) {
            OpCode operation = RequestBodies.OPERATIONS.get((input[0] & 0xff) % RequestBodies.OPERATIONS.size());
            oracle.any(RequestDecoder.of(operation), Arrays.copyOfRange(input, 1, input.length));
        }
    }
}
