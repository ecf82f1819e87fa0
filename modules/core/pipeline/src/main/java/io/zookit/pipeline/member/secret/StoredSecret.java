package io.zookit.pipeline.member.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.integrity.StoredValues;
import io.zookit.pipeline.thread.BackgroundTasks;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.session.EnsembleSecret;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.StoredValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member's copy of the {@link EnsembleSecret} in the value {@code sessionSecret}. A failed write is retried, because a full disk must not
 * stop reads.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class StoredSecret {
    private static final String KEY = StoredValue.SESSION_SECRET.key();
    private static final int RETRY_MILLIS = 1_000;

    private final Storage storage;
    private final BackgroundTasks background;
    private final StateTaskQueue tasks;
    private final ServerClock clock;
    private @Nullable EnsembleSecret latest;
    private Runnable onDurable = () -> {};
    private boolean durable;
    private boolean failing;
    private long retryMillis = Long.MAX_VALUE;

    public StoredSecret(Storage storage, BackgroundTasks background, StateTaskQueue tasks, ServerClock clock) {
        this.storage = storage;
        this.background = background;
        this.tasks = tasks;
        this.clock = clock;
    }

    /** Returns the secret in a member's values, or {@code null}. A corrupt one counts as absent, because the other members have it. */
    public static @Nullable EnsembleSecret read(ValueStore values) {
        byte[] value = StoredValues.ifIntact(values, KEY);
        return value == null ? null : EnsembleSecret.parse(new String(value, UTF_8));
    }

    /** Returns whether the secret of the last {@link #save} is durable. */
    boolean isDurable() {
        return durable;
    }

    /** Writes a secret in the background, unless it is stored already, and then runs the callback. A later call replaces both. */
    void save(EnsembleSecret secret, Runnable callback) {
        latest = secret;
        onDurable = callback;
        durable = false;
        retryMillis = Long.MAX_VALUE;
        background.add(() -> {
            try {
                byte[] value = secret.text().getBytes(UTF_8);
                if (!Arrays.equals(value, StoredValues.ifIntact(storage.values(), KEY))) {
                    storage.values().put(KEY, value);
                }
                tasks.addAndSchedule(() -> onWritten(secret));
            } catch (StorageException failure) {
                tasks.addAndSchedule(() -> onFailure(failure));
            }
        });
    }

    private void onWritten(EnsembleSecret secret) {
        failing = false;
        if (secret.equals(latest)) {
            durable = true;
            onDurable.run();
        }
    }

    private void onFailure(StorageException failure) {
        if (!failing) {
            LoggerFactory.getLogger(StoredSecret.class)
                    .warn("Cannot store the session secret: {}. Retrying", failure.getMessage());
        }
        failing = true;
        retryMillis = clock.monotonicMillis() + RETRY_MILLIS;
    }

    public void run(long nowMillis) {
        if (nowMillis >= retryMillis && latest != null) {
            save(latest, onDurable);
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return retryMillis;
    }
}
