package io.zookit.monitoring.admin;

import io.zookit.spi.metrics.CommandAnswer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A part of an answer that may be long: a list, or a map when its pieces are entries. Each piece is made when it is taken, and only some
 * are taken in one turn of the owner of the state, so that no client waits for a long answer.
 */
public final class Pieces {
    /** What one answer may have in all, so that it does not fill the heap. The four-letter words have no such bound. */
    static final int PIECES_MAX = 200_000;

    private static final int PIECES_PER_TURN = 500;

    private final Iterator<?> rest;
    private final Function<List<Object>, Object> whole;
    private final List<Object> taken = new ArrayList<>();
    private int size;
    private boolean truncated;

    private Pieces(Stream<?> pieces, Function<List<Object>, Object> whole) {
        this.rest = pieces.iterator();
        this.whole = whole;
    }

    static Pieces list(Stream<?> pieces) {
        return new Pieces(pieces, taken -> taken);
    }

    static Pieces map(Stream<? extends Map.Entry<String, ?>> entries) {
        return new Pieces(entries, Pieces::map);
    }

    /**
     * What comes of many pieces.
     *
     * @param sum makes it, on the thread that has asked
     */
    static Pieces summedUp(Stream<?> pieces, Function<List<Object>, Object> sum) {
        return new Pieces(pieces, sum);
    }

    /**
     * Takes all pieces of an answer.
     *
     * @param owner has the owner of the state do a step, waits for it and tells what it has returned
     */
    public static CommandAnswer completed(CommandAnswer answer, Predicate<BooleanSupplier> owner) {
        Map<String, @Nullable Object> facts = new LinkedHashMap<>(answer.facts());
        String error = answer.error();
        for (Map.Entry<String, @Nullable Object> fact : facts.entrySet()) {
            if (fact.getValue() instanceof Pieces pieces) {
                boolean more = true;
                while (more && pieces.size < PIECES_MAX) {
                    more = owner.test(pieces::takeSome);
                }
                if (more) {
                    error = "there is more than is told here: an answer ends after " + PIECES_MAX + " entries";
                }
                fact.setValue(pieces.whole());
            }
        }
        return new CommandAnswer(facts, error);
    }

    /** Says whether there may be more. */
    private boolean takeSome() {
        for (int left = PIECES_PER_TURN; left > 0 && size < PIECES_MAX && rest.hasNext(); left--) {
            Object piece = rest.next();
            size++;
            // One entry can exceed the limit alone, such as a session with all its watches.
            if (piece instanceof Map.Entry<?, ?> entry && entry.getValue() instanceof Collection<?> values) {
                int kept = Math.min(values.size(), PIECES_MAX - size);
                size += kept;
                if (kept < values.size()) {
                    truncated = true;
                    piece = Map.entry(
                            entry.getKey(), values.stream().limit(kept).toList());
                }
            }
            taken.add(piece);
        }
        return truncated || rest.hasNext();
    }

    private Object whole() {
        return whole.apply(taken);
    }

    private static Object map(List<Object> taken) {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Object piece : taken) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) piece;
            map.put(entry.getKey(), entry.getValue());
        }
        return map;
    }
}
