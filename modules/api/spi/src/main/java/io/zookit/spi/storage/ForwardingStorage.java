package io.zookit.spi.storage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A storage that forwards every method, including those of later releases, unless an implementation overrides it.
 *
 * <p>The server normally opens a wrapper, and then loads the data through it. To have the data loaded before {@code open} runs, return
 * {@code wrapped().lockedView()} from {@link #lockedView}. Do that only if the wrapper changes neither the stored files nor what is read
 * from them.
 */
public interface ForwardingStorage extends Storage {
    /** Returns the storage that receives the calls. */
    Storage wrapped();

    @Override
    default void open() {
        wrapped().open();
    }

    @Override
    default List<String> repairs() {
        return wrapped().repairs();
    }

    @Override
    default String location() {
        return wrapped().location();
    }

    @Override
    default List<Path> paths() {
        return wrapped().paths();
    }

    @Override
    default TransactionLog log() {
        return wrapped().log();
    }

    @Override
    default boolean syncsLog() {
        return wrapped().syncsLog();
    }

    @Override
    default SnapshotStore snapshots() {
        return wrapped().snapshots();
    }

    @Override
    default ValueStore values() {
        return wrapped().values();
    }

    @Override
    default long usableBytes() {
        return wrapped().usableBytes();
    }

    /** Forwards the call, unless the wrapper overrides {@link #usableBytes}, for example to enforce a quota. */
    @Override
    default FreeSpace freeSpace() {
        try {
            boolean forwards = getClass().getMethod("usableBytes").getDeclaringClass() == ForwardingStorage.class;
            return forwards ? wrapped().freeSpace() : Storage.super.freeSpace();
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every storage engine has usableBytes", e);
        }
    }

    @Override
    default boolean purgeBeside(int count) {
        return wrapped().purgeBeside(count);
    }

    @Override
    default Optional<StorageArchive> archive() {
        return wrapped().archive();
    }

    @Override
    default Optional<Storage> readOnlyView() {
        return wrapped().readOnlyView();
    }

    /** Does not forward the call, because the server would then recover its state without the wrapper. */
    @Override
    default Optional<Storage> lockedView() {
        return Optional.empty();
    }

    @Override
    default Optional<StorageInventory> inventory() {
        return wrapped().inventory();
    }

    @Override
    default void closesSoon() {
        wrapped().closesSoon();
    }

    @Override
    default void close() {
        wrapped().close();
    }
}
