package io.zookit.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PodCommandsTest {
    private final List<String> output = new ArrayList<>();

    private Optional<String> resize(int from, int to, Long... down) {
        return new ResizeCheck(1, id -> !List.of(down).contains(id), output::add).run(from, to);
    }

    @Test
    void eachStepNeedsAQuorum() {
        assertEquals(Optional.empty(), resize(3, 4, 2L));
        assertEquals(
                List.of("server 2 does not serve", "server 4 joins: after this step the quorum is 3 of 4 servers"),
                output);
        assertEquals(Optional.empty(), resize(5, 3, 4L, 5L));
        assertTrue(resize(5, 3, 1L, 4L).orElseThrow().startsWith("only 2 of 4"));
        assertTrue(resize(3, 5, 1L, 2L).orElseThrow().startsWith("only 1 of 3"));
        assertTrue(resize(3, 1).orElseThrow().contains("standalone"));
        assertEquals(Optional.empty(), resize(3, 0, 1L, 2L, 3L));
    }

    @Test
    void theReplicaCountComesFromTheSpecification() {
        assertEquals(
                OptionalInt.of(3),
                PodMain.replicas("{\"status\": {\"replicas\": 5},\t\"spec\": {\"other\": 1, \"replicas\": 3}}"));
        assertEquals(OptionalInt.empty(), PodMain.replicas("{\"spec\": {}, \"status\": {\"replicas\": 5}}"));
    }
}
