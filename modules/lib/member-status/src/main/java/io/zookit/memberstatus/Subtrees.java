package io.zookit.memberstatus;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Shortens a ranking of subtrees, in which each load also counts for all ancestors. */
public final class Subtrees {
    private static final double DOMINANT_SHARE = 0.9;

    private Subtrees() {}

    /** Omits each subtree that has nearly all of its load in one subtree below it. */
    public static <T> List<T> mostSpecific(Collection<T> all, Function<T, String> path, ToDoubleFunction<T> load) {
        return all.stream()
                .filter(outer -> all.stream()
                        .noneMatch(inner -> load.applyAsDouble(inner) >= DOMINANT_SHARE * load.applyAsDouble(outer)
                                && path.apply(inner).startsWith(path.apply(outer) + "/")))
                .toList();
    }
}
