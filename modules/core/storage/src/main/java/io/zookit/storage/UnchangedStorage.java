package io.zookit.storage;

import io.zookit.spi.storage.ForwardingStorage;
import io.zookit.spi.storage.Storage;

/**
 * A storage for a check or a dry run, which reads another one through its {@link Storage#lockedView}. Only the methods that read
 * may be called. Closing it closes both.
 */
public final class UnchangedStorage implements ForwardingStorage {
    private final Storage files;
    private Storage view;

    /** @param files not yet open */
    public UnchangedStorage(Storage files) {
        this.files = files;
        this.view = files;
    }

    @Override
    public Storage wrapped() {
        return view;
    }

    @Override
    public void open() {
        view = files.lockedView().orElse(files);
        view.open();
    }

    /** Ends the reading, and returns the other storage, open for writing. It stays locked, and the caller closes it instead of this one. */
    public Storage openForWriting() {
        if (isView()) {
            view.close();
            view = files;
            files.open();
        }
        return files;
    }

    /** Returns false if the plugin has no view, so that opening it has made the {@link #repairs}. */
    public boolean isView() {
        return view != files;
    }

    @Override
    public void close() {
        try (files) {
            view.close();
        }
    }
}
