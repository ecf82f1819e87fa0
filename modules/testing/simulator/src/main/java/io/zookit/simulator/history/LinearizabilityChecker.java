package io.zookit.simulator.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a history is linearizable, that is, whether each operation can be assigned an instant between its
 * start and its end such that sequential execution produces the observed responses.
 *
 * <p>Uses the Wing and Gong algorithm with Lowe's memoization. At each step it tries, in time order, every operation
 * that could take effect next, and backtracks if the response does not match. A search position is a pair: the set of
 * operations linearized so far, and the object state. Each pair is visited only once. The time is linear for most
 * linearizable histories, but exponential in the number of overlapping operations in the worst case, so the number of
 * visited pairs is limited.
 *
 * <p>A history covers one object. Linearizability is a local property, so independent objects (znodes) can be checked
 * separately.
 */
public final class LinearizabilityChecker {
    private final int configurationsMax;

    /**
     * Creates a checker.
     *
     * @param configurationsMax the number of search positions to visit before giving up
     */
    public LinearizabilityChecker(int configurationsMax) {
        this.configurationsMax = configurationsMax;
    }

    /**
     * Checks the history of one object.
     *
     * @param model the object's sequential specification
     * @param history the operations in any order; may be empty
     */
    public <S, I, O> Verdict check(SequentialModel<S, I, O> model, List<Operation<I, O>> history) {
        return new Search<>(model, history).run();
    }

    /** The start or end of an operation in a time-ordered list. The ends of operations without a response come last. */
    private static final class Moment {
        private final int operation;
        private final boolean begin;
        private final long time;
        private Moment previous = this;
        private Moment next = this;
        /** For the start of an operation, the entry for its end. */
        private Moment end = this;

        private Moment(int operation, boolean begin, long time) {
            this.operation = operation;
            this.begin = begin;
            this.time = time;
        }

        private void insertAfter(Moment before) {
            previous = before;
            next = before.next;
            next.previous = this;
            before.next = this;
        }

        private void unlink() {
            previous.next = next;
            next.previous = previous;
        }

        private void relink() {
            previous.next = this;
            next.previous = this;
        }
    }

    /** The choice made at one depth of the search. */
    private record Choice<S>(Moment moment, S stateBefore) {}

    private record Configuration<S>(BitSet done, S state) {}

    private final class Search<S, I, O> {
        private final SequentialModel<S, I, O> model;
        private final List<Operation<I, O>> history;
        private final Moment head = new Moment(-1, false, Long.MIN_VALUE);
        private final BitSet done = new BitSet();
        private final List<Choice<S>> choices = new ArrayList<>();
        private final Set<Configuration<S>> seen = new HashSet<>();
        private int answeredLeft;

        private Search(SequentialModel<S, I, O> model, List<Operation<I, O>> history) {
            this.model = model;
            this.history = history;
            Moment last = head;
            for (Moment moment : moments()) {
                moment.insertAfter(last);
                last = moment;
            }
        }

        private Moment[] moments() {
            Moment[] moments = new Moment[2 * history.size()];
            for (int i = 0; i < history.size(); i++) {
                Operation<I, O> operation = history.get(i);
                Moment begin = new Moment(i, true, operation.begin());
                begin.end = new Moment(i, false, operation.end());
                moments[2 * i] = begin;
                moments[2 * i + 1] = begin.end;
                answeredLeft += operation.isUnanswered() ? 0 : 1;
            }
            // At equal times, starts sort before ends, so that adjacent operations are leniently treated as
            // overlapping.
            Arrays.sort(moments, (a, b) -> {
                int byTime = Long.compare(a.time, b.time);
                return byTime != 0 ? byTime : Boolean.compare(b.begin, a.begin);
            });
            return moments;
        }

        private Verdict run() {
            S state = model.initial();
            Moment moment = head.next;
            while (answeredLeft > 0) {
                if (moment != head && moment.begin) {
                    S after = tryNow(moment, state);
                    if (after == null) {
                        moment = moment.next;
                        continue;
                    }
                    if (seen.size() > configurationsMax) {
                        return Verdict.UNDECIDED;
                    }
                    choose(moment, state);
                    state = after;
                    moment = head.next;
                } else {
                    // This entry is the end of an operation that is not yet linearized. No operation that starts later
                    // may take effect ahead of that operation, so backtrack.
                    if (choices.isEmpty()) {
                        return Verdict.NOT_LINEARIZABLE;
                    }
                    Choice<S> wrong = choices.remove(choices.size() - 1);
                    state = wrong.stateBefore();
                    undo(wrong.moment());
                    moment = wrong.moment().next;
                }
            }
            return Verdict.LINEARIZABLE;
        }

        /**
         * Returns the state after an operation, or {@code null} if the operation's response does not match or the
         * resulting search position was already visited.
         */
        private @Nullable S tryNow(Moment moment, S state) {
            Operation<I, O> operation = history.get(moment.operation);
            S after = model.step(state, operation.input(), operation.output());
            if (after == null) {
                return null;
            }
            BitSet then = (BitSet) done.clone();
            then.set(moment.operation);
            return seen.add(new Configuration<>(then, after)) ? after : null;
        }

        private void choose(Moment moment, S stateBefore) {
            choices.add(new Choice<>(moment, stateBefore));
            done.set(moment.operation);
            answeredLeft -= history.get(moment.operation).isUnanswered() ? 0 : 1;
            moment.unlink();
            moment.end.unlink();
        }

        private void undo(Moment moment) {
            done.clear(moment.operation);
            answeredLeft += history.get(moment.operation).isUnanswered() ? 0 : 1;
            moment.end.relink();
            moment.relink();
        }
    }
}
