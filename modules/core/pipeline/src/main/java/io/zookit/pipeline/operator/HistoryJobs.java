package io.zookit.pipeline.operator;

import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.HistoryAccess;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.wire.MemberQuery;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Reads past changes from the stored files. The module {@code history} provides it. Thread-safe. */
public interface HistoryJobs extends MemberJob {
    /** The directory below {@code dataDir} that holds the indexes of the log files. */
    String INDEX_DIRECTORY = "history-index";

    /** Refuses every query. */
    HistoryJobs OMITTED = (query, output) -> {
        throw new UnsupportedOperationException(MemberQuery.omitted("history"));
    };

    /** The service that creates the history of a server. */
    interface Provider {
        /**
         * @param archives supplies the stored files for each query, because a repair replaces the storage
         * @param heapBytesMax the memory for one query
         */
        HistoryJobs create(
                WatchedServer server,
                Supplier<StorageArchive> archives,
                Path dataDir,
                long heapBytesMax,
                ServerClock clock);
    }

    /**
     * Runs the query of a tool on this machine. Without a quorum it reads the whole log, as the tool does with local files.
     *
     * @param loggedZxid supplies the end of the log
     */
    default void runLocally(MemberQuery query, Output output, LongSupplier loggedZxid) {
        run(query, output);
    }

    /** Deletes the indexes of log files that were purged. */
    default void deleteOutdatedIndexes() {}

    /** Returns the queries for management plugins. */
    default Optional<HistoryAccess> access() {
        return Optional.empty();
    }
}
