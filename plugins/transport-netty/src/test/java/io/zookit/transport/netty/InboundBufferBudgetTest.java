package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InboundBufferBudgetTest {
    private static final int SECONDS = 1_000_000_000;

    private long nanos;
    private final InboundBufferBudget room = new InboundBufferBudget(1_000, () -> nanos);
    private final List<Sender> retried = new ArrayList<>();
    private final List<Sender> givenUp = new ArrayList<>();

    private final class Sender implements InboundBufferBudget.Reader {
        private long received;
        private int held = 1 << 20;

        @Override
        public int heldBytes() {
            return held;
        }

        @Override
        public long receivedBytes() {
            return received;
        }

        @Override
        public void retryRead() {
            retried.add(this);
        }

        @Override
        public void giveUp() {
            givenUp.add(this);
        }
    }

    private List<Sender> senders(int count) {
        List<Sender> made = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            made.add(new Sender());
        }
        return made;
    }

    @Test
    void allAreReadBelowTheLimit() {
        room.add(999);
        assertTrue(senders(100).stream().allMatch(room::mayRead));
        assertFalse(room.isWaitedFor());
    }

    @Test
    void aFewFinishAtTheMemoryLimitAndTheOthersFollowInOrder() {
        room.add(1_000);
        List<Sender> senders = senders(6);
        assertEquals(4, senders.stream().filter(room::mayRead).count());
        room.check(100);
        assertEquals(List.of(), retried);

        room.leave(senders.get(2));
        room.check(100);
        assertEquals(List.of(senders.get(4)), retried);
        assertTrue(room.mayRead(senders.get(4)));
        assertFalse(room.mayRead(senders.get(5)));

        room.add(-300);
        room.check(100);
        assertEquals(List.of(senders.get(4), senders.get(5)), retried);
    }

    @Test
    void delayedEventLoopEvictsNoConnection() {
        room.add(1_000);
        senders(5).forEach(room::mayRead);
        nanos += 60L * SECONDS;
        room.check(100);
        assertEquals(List.of(), givenUp);
    }

    @Test
    void stalledSenderIsEvicted() {
        room.add(1_000);
        List<Sender> senders = senders(5);
        senders.forEach(room::mayRead);
        for (int tenths = 0; tenths < 50; tenths++) {
            senders.subList(1, 4).forEach(each -> each.received++);
            room.check(100);
            assertEquals(List.of(), givenUp);
            nanos += SECONDS / 10;
        }
        room.check(100);
        assertEquals(List.of(senders.get(0)), givenUp);
        assertEquals(List.of(senders.get(4)), retried);
    }

    @Test
    void aShortRequestDoesNotWaitBehindLongOnes() {
        room.add(1_000);
        senders(600).forEach(room::mayRead);
        Sender small = new Sender();
        small.held = 9_000;
        assertTrue(room.mayRead(small));
        room.add(1_000);
        assertFalse(room.mayRead(small), "the reserve is used up");
    }

    @Test
    void stalledSendersAreEvictedSoonerWhenManyWait() {
        room.add(1_000);
        senders(600).forEach(room::mayRead);
        for (int tenths = 0; tenths < 3; tenths++) {
            nanos += SECONDS / 10;
            room.check(100);
        }
        assertEquals(4, givenUp.size());
    }
}
