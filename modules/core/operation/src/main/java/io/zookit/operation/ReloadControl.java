package io.zookit.operation;

import io.zookit.model.ReloadReport;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reloads the configuration in the background, after the request has been authorized. Called on the state thread. */
public interface ReloadControl {
    /** A control that starts no reload. */
    ReloadControl NONE = new ReloadControl() {};

    /** Starts a reload and returns its id, or empty if no further reload can be queued. */
    default OptionalLong start(boolean dryRun, Caller caller) {
        return OptionalLong.empty();
    }

    /** Returns the report of a reload, or {@code null} while the reload is in progress. */
    default @Nullable ReloadReport report(long id) {
        return ReloadReport.failed("This server does not reload its configuration.");
    }
}
