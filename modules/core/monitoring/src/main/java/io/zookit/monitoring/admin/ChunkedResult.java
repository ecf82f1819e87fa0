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
 * A field of an admin command's response that may be large, such as a list or a map, and is therefore computed in
 * chunks. Elements are computed lazily, and only a limited number per cycle of the state thread, so that a large
 * response does not delay clients.
 */
public final class ChunkedResult {
    /** The maximum number of elements in one field, to bound heap use. Four-letter commands have no such limit. */
    static final int PIECES_MAX = 200_000;

    private static final int PIECES_PER_TURN = 500;

    private final Iterator<?> rest;
    private final Function<List<Object>, Object> whole;
    private final List<Object> taken = new ArrayList<>();
    private int size;
    private boolean truncated;

    private ChunkedResult(Stream<?> pieces, Function<List<Object>, Object> whole) {
        this.rest = pieces.iterator();
        this.whole = whole;
    }

    static ChunkedResult list(Stream<?> pieces) {
        return new ChunkedResult(pieces, taken -> taken);
    }

    /** Creates a field that maps keys to lists. The lists of equal keys are concatenated. */
    static ChunkedResult map(Stream<? extends Map.Entry<String, ? extends List<?>>> entries) {
        return new ChunkedResult(entries, ChunkedResult::map);
    }

    /**
     * Creates a field whose value is an aggregate of many elements.
     *
     * @param sum computes the aggregate, on the requesting thread
     */
    public static ChunkedResult summedUp(Stream<?> pieces, Function<List<Object>, Object> sum) {
        return new ChunkedResult(pieces, sum);
    }

    /**
     * Fetches all chunks and returns the complete response. If a field exceeds the size limit, it is truncated and the
     * response carries an error.
     *
     * @param owner runs a step on the state thread, waits for it and returns its result
     */
    public static CommandAnswer completed(CommandAnswer answer, Predicate<BooleanSupplier> owner) {
        Map<String, @Nullable Object> facts = new LinkedHashMap<>(answer.facts());
        String error = answer.error();
        for (Map.Entry<String, @Nullable Object> fact : facts.entrySet()) {
            if (fact.getValue() instanceof ChunkedResult pieces) {
                boolean more = true;
                while (more && pieces.size < PIECES_MAX) {
                    more = owner.test(pieces::takeSome);
                }
                if (more) {
                    error = "the response is truncated after " + PIECES_MAX + " entries";
                }
                fact.setValue(pieces.whole());
            }
        }
        return new CommandAnswer(facts, error);
    }

    /** Fetches the next chunk and returns whether any elements are left over. */
    private boolean takeSome() {
        for (int left = PIECES_PER_TURN; left > 0 && size < PIECES_MAX && rest.hasNext(); left--) {
            Object piece = rest.next();
            size++;
            // Count the values inside an entry too, because one entry, such as a session with all its watches, can
            // exceed the limit by itself.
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
        Map<Object, List<Object>> map = new LinkedHashMap<>();
        for (Object piece : taken) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) piece;
            map.computeIfAbsent(entry.getKey(), _ -> new ArrayList<>()).addAll((List<?>) entry.getValue());
        }
        return map;
    }
}
