package io.zookit.simulator.world;

import io.zookit.model.Check;
import java.util.PriorityQueue;

/** The event queue of the simulation, ordered by time and then by insertion. Its clock defines the true time. */
public final class EventQueue {
    private final PriorityQueue<Entry> entries = new PriorityQueue<>(256);
    private long nowMicros;
    private long nextNumber;

    /** Creates an empty queue at time 0. */
    public EventQueue() {}

    /** Returns the true time in microseconds since the start of the run. */
    public long nowMicros() {
        return nowMicros;
    }

    /**
     * Schedules an event.
     *
     * @param micros the delay, 0 or more
     */
    public void in(long micros, Runnable happening) {
        Check.state(micros >= 0, "nothing happens in the past");
        entries.add(new Entry(nowMicros + micros, nextNumber++, happening));
    }

    /** Schedules an event at the given time, or immediately if that time has passed. */
    public void at(long timeMicros, Runnable happening) {
        in(Math.max(0, timeMicros - nowMicros), happening);
    }

    /**
     * Runs the next event.
     *
     * @return false if the queue is empty
     */
    public boolean step() {
        Entry entry = entries.poll();
        if (entry == null) {
            return false;
        }
        nowMicros = entry.timeMicros;
        entry.happening.run();
        return true;
    }

    private record Entry(long timeMicros, long number, Runnable happening) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            int byTime = Long.compare(timeMicros, other.timeMicros);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }
}
