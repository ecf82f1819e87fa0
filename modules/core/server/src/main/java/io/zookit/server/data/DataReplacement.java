package io.zookit.server.data;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sets a stopped server's data aside, and replaces it with new data. Nothing is deleted. After a crash, the server has the old data or the new
 * data, or the replacement is {@linkplain #pendingCommand pending} and nothing else may use the data.
 *
 * <p>A tool calls {@link #prepare} while it has locked the old data, closes that, and calls {@link #complete}. Methods throw a
 * {@link StorageException} if they fail.
 */
public interface DataReplacement {
    /**
     * Writes the new data beside the old, and commits the replacement. A failure changes nothing.
     *
     * @param command the name of the tool's command, with any details after a space
     * @param nowMillis the time after which the old data is named
     * @param writer fills an empty storage, which is open during the call
     */
    void prepare(String command, long nowMillis, Consumer<Storage> writer);

    /** Completes the committed replacement, which may be that of an interrupted run. Returns the places of the old data, for the operator. */
    List<String> complete();

    /** Returns the command of a replacement that is committed, but not complete. A storage that switches atomically never has one. */
    Optional<String> pendingCommand();
}
