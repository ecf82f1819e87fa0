package io.zookit.health;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Supplies the plans of the admin command {@code ensemble_status}. The optional module {@code planner} provides it. Thread-safe. */
public interface PlanSource {
    /** Returns the plans, those that lose no writes first, each as the fields of a JSON object. */
    List<Map<String, @Nullable Object>> plans(EnsembleStatus status);
}
