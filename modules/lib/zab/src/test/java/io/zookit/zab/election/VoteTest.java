package io.zookit.zab.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class VoteTest {
    @Test
    void votesAreEqualOnlyIfAllComponentsAre() {
        Vote vote = new Vote(1, 2, 3);
        assertEquals(vote, new Vote(1, 2, 3));
        assertEquals(vote.hashCode(), new Vote(1, 2, 3).hashCode());
        for (Object other : List.of(new Vote(9, 2, 3), new Vote(1, 9, 3), new Vote(1, 2, 9), "a vote")) {
            assertNotEquals(vote, other);
        }
    }
}
