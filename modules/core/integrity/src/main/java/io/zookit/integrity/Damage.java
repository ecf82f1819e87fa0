package io.zookit.integrity;

import io.zookit.spi.storage.StorageException;

/**
 * A finding of the {@link IntegrityCheck}.
 *
 * @param description names the file or value, and the problem
 */
public record Damage(Cost cost, String description) {
    /** What the damage costs, in ascending order. */
    public enum Cost {
        /** Other files hold the same information. */
        NONE,
        /** The current state is complete, but some earlier states cannot be read. */
        HISTORY,
        /** The server has lost something that it may have acknowledged. */
        STATE
    }

    /** Returns the damage that a failure shows, or rethrows the failure if it shows none. */
    public static Damage of(Cost cost, StorageException failure) {
        if (!failure.isDamage()) {
            throw failure;
        }
        return new Damage(cost, String.valueOf(failure.getMessage()));
    }

    /** Returns the description and the cost, as sentences without the final period. */
    public String text() {
        return description
                + switch (cost) {
                    case NONE -> ". No data is lost";
                    case HISTORY -> ". The current data is complete, but the history has a gap";
                    case STATE -> ". This server lacks data that it may have acknowledged";
                };
    }
}
