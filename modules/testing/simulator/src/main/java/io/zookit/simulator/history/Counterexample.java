package io.zookit.simulator.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A short counterexample from a history that is not linearizable: the first response that no ordering explains, and the
 * operations before it.
 *
 * <p>Every prefix of a linearizable history is linearizable if its pending operations are treated as having no
 * response, so the first failure is found by binary search.
 *
 * @param impossible the operation whose response cannot be explained
 * @param before a limited number of operations that had completed or were pending by then, oldest first
 * @param <I> the request type
 * @param <O> the response type
 */
public record Counterexample<I, O>(Operation<I, O> impossible, List<Operation<I, O>> before) {
    /**
     * Finds the counterexample.
     *
     * @param history a history that the checker does not find linearizable
     * @param beforeMax the maximum number of preceding operations to keep
     */
    public static <S, I, O> Counterexample<I, O> of(
            LinearizabilityChecker checker,
            SequentialModel<S, I, O> model,
            List<Operation<I, O>> history,
            int beforeMax) {
        List<Operation<I, O>> byEnd = new ArrayList<>(history);
        byEnd.removeIf(Operation::isUnanswered);
        byEnd.sort(Comparator.comparingLong(Operation::end));
        int possible = -1;
        int impossible = byEnd.size() - 1;
        while (possible + 1 < impossible) {
            int middle = (possible + impossible) >>> 1;
            boolean explained =
                    checker.check(model, until(history, byEnd.get(middle).end())) == Verdict.LINEARIZABLE;
            possible = explained ? middle : possible;
            impossible = explained ? impossible : middle;
        }
        Operation<I, O> first = byEnd.get(impossible);
        List<Operation<I, O>> before = until(history, first.end());
        before.sort(
                Comparator.comparingLong(operation -> operation.isUnanswered() ? operation.begin() : operation.end()));
        before.remove(first);
        return new Counterexample<>(first, before.subList(Math.max(0, before.size() - beforeMax), before.size()));
    }

    private static <I, O> List<Operation<I, O>> until(List<Operation<I, O>> history, long end) {
        List<Operation<I, O>> cut = new ArrayList<>();
        for (Operation<I, O> operation : history) {
            if (operation.end() <= end) {
                cut.add(operation);
            } else if (operation.begin() <= end) {
                cut.add(Operation.unanswered(operation.client(), operation.begin(), operation.input()));
            }
        }
        return cut;
    }

    /**
     * Formats one line per operation. Times are in the history's unit, relative to the start of the impossible
     * operation.
     */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        before.forEach(operation -> line(text, operation));
        line(text.append("impossible: "), impossible);
        return text.toString();
    }

    private void line(StringBuilder text, Operation<I, O> operation) {
        text.append("client ").append(operation.client());
        text.append(" [").append(operation.begin() - impossible.begin()).append("..");
        if (!operation.isUnanswered()) {
            text.append(operation.end() - impossible.begin());
        }
        text.append("] ")
                .append(operation.input())
                .append(" -> ")
                .append(operation.output())
                .append('\n');
    }
}
