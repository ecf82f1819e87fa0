package io.zookit.cli.history;

import io.zookit.history.HistoryQueries;
import java.util.function.Function;

/** The history that a command reads: that of a running ensemble, or that in local files. */
interface HistorySource {
    /** Runs a query, and prints its warnings. */
    <T> T query(Function<HistoryQueries, T> query);
}
