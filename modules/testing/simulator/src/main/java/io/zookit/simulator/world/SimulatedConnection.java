package io.zookit.simulator.world;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A TCP-like connection between two machines. Each direction is ordered and lossless until the connection breaks, which
 * loses an arbitrary suffix of the messages in flight.
 *
 * @param <M> the message type
 */
public final class SimulatedConnection<M> {
    private final Network network;
    private final Direction dialed;
    private final Direction accepted;

    SimulatedConnection(Network network, int dialer, int acceptor) {
        this.network = network;
        dialed = new Direction(dialer, acceptor);
        accepted = new Direction(acceptor, dialer);
    }

    /** Sets the receiver at the connecting end. */
    public void setDialerEndpoint(Endpoint<M> endpoint) {
        accepted.receiver = endpoint;
    }

    /** Sets the receiver at the accepting end. */
    public void setAcceptorEndpoint(Endpoint<M> endpoint) {
        dialed.receiver = endpoint;
    }

    /** Sends a message. It is lost if the connection has ended. */
    public void send(boolean fromDialer, M message) {
        (fromDialer ? dialed : accepted).send(message);
    }

    /** Closes one end, which receives nothing more. The peer receives the messages in flight and then the close. */
    public void close(boolean fromDialer) {
        Direction out = fromDialer ? dialed : accepted;
        Direction in = fromDialer ? accepted : dialed;
        in.die();
        out.end(network.closeDelayMicros());
    }

    /**
     * Simulates a dialer that stops using the connection without the peer ever receiving a close. Messages that the
     * dialer has already sent are still delivered.
     */
    public void abandon() {
        accepted.die();
        dialed.goSilent();
    }

    /** Simulates power loss at one end. The peer may receive the messages in flight, and may never detect the loss. */
    private void vanish(boolean dialer, RandomStream random) {
        Direction out = dialer ? dialed : accepted;
        Direction in = dialer ? accepted : dialed;
        in.die();
        out.loseSuffix(random);
        if (random.percent(70)) {
            out.end(network.closeDelayMicros());
        } else {
            out.goSilent();
        }
    }

    /** Simulates the death of the process at one end, with or without power loss. */
    public void die(boolean dialer, boolean powerIsLost, RandomStream random) {
        if (powerIsLost) {
            vanish(dialer, random);
        } else {
            close(dialer);
        }
    }

    /** Breaks the connection. Each end loses a suffix of its messages, and detects the break independently or never. */
    public void cut(RandomStream random) {
        dialed.breakOff(random);
        accepted.breakOff(random);
    }

    /** Breaks the connection. The messages in flight are lost, and both ends notice. */
    void reset() {
        dialed.reset();
        accepted.reset();
    }

    /** Breaks the connection. Neither end receives anything more, not even a close or a reset. */
    void cutSilently() {
        dialed.die();
        accepted.die();
    }

    /** Returns whether both directions have ended, for any reason. */
    public boolean isOver() {
        return dialed.isOver() && accepted.isOver();
    }

    /** Returns whether a direction delivers no further messages, even if neither end has noticed. */
    public boolean isBroken() {
        return dialed.ended || accepted.ended;
    }

    /** Returns whether one end is on the given machine. */
    public boolean touches(int node) {
        return dialed.from == node || dialed.to == node;
    }

    /** Returns whether the connection joins the two machines. */
    public boolean joins(int one, int other) {
        return touches(one) && touches(other);
    }

    void unblocked() {
        dialed.schedule();
        accepted.schedule();
    }

    /** A message in flight. A {@code null} message marks the end of the stream. */
    private record OnItsWay<M>(@Nullable M message, long timeMicros) {}

    private final class Direction {
        private final int from;
        private final int to;
        private final Deque<OnItsWay<M>> queue = new ArrayDeque<>();
        private @Nullable Endpoint<M> receiver;
        private long lastMicros;
        private boolean scheduled;
        private boolean ended;
        private boolean endSent;
        private boolean resetSent;
        private boolean dead;

        private Direction(int from, int to) {
            this.from = from;
            this.to = to;
        }

        private boolean isOver() {
            // A direction that has merely stopped delivering messages has not ended, because its sender will still
            // receive a reset.
            return dead;
        }

        private void send(M message) {
            if (!ended && !dead) {
                enqueue(message, network.latencyMicros(from, to));
            } else if (!resetSent) {
                // The receiving process is gone, so the sender eventually gets a reset.
                resetSent = true;
                (this == dialed ? accepted : dialed).end(network.resetDelayMicros());
            }
        }

        private void enqueue(@Nullable M message, long delayMicros) {
            lastMicros = Math.max(lastMicros + 1, network.agenda().nowMicros() + delayMicros);
            queue.addLast(new OnItsWay<>(message, lastMicros));
            schedule();
        }

        private void end(long delayMicros) {
            if (!endSent && !dead) {
                ended = true;
                endSent = true;
                enqueue(null, delayMicros);
            }
        }

        private void breakOff(RandomStream random) {
            loseSuffix(random);
            if (ended) {
                return;
            }
            if (random.percent(80)) {
                end(network.closeDelayMicros());
            } else {
                goSilent();
            }
        }

        private void reset() {
            if (!ended) {
                queue.clear();
                end(network.closeDelayMicros());
            }
        }

        private void goSilent() {
            ended = true;
        }

        private void die() {
            dead = true;
            queue.clear();
        }

        private void loseSuffix(RandomStream random) {
            if (ended) {
                return;
            }
            int kept = queue.isEmpty() ? 0 : random.below(queue.size() + 1);
            while (queue.size() > kept) {
                queue.removeLast();
            }
        }

        private void schedule() {
            OnItsWay<M> next = queue.peekFirst();
            if (next != null && !scheduled && !network.isBlocked(from, to)) {
                scheduled = true;
                network.agenda().at(next.timeMicros(), this::deliver);
            }
        }

        private void deliver() {
            scheduled = false;
            if (dead || network.isBlocked(from, to)) {
                return;
            }
            OnItsWay<M> next = queue.peekFirst();
            if (next != null && next.timeMicros() <= network.agenda().nowMicros()) {
                queue.removeFirst();
                hand(next.message());
            }
            if (!dead) {
                schedule();
            }
        }

        private void hand(@Nullable M message) {
            if (message == null) {
                dead = true;
                queue.clear();
            }
            if (receiver != null) {
                if (message == null) {
                    receiver.closed();
                } else {
                    receiver.received(message);
                }
            }
        }
    }
}
