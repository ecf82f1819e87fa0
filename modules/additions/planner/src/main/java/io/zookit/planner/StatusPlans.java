package io.zookit.planner;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.PlanSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Supplies the plans of a status for its JSON form. */
public final class StatusPlans implements PlanSource {
    /** Creates the service. */
    public StatusPlans() {}

    @Override
    public List<Map<String, @Nullable Object>> plans(EnsembleStatus status) {
        return Planner.plans(status).stream().map(Plan::fields).toList();
    }
}
