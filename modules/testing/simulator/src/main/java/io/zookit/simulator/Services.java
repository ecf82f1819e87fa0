package io.zookit.simulator;

import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs two copies of a {@link Service} and injects client faults. After the fault phase, both must lead in turn and settle before the run can
 * come to rest. A service is restarted only if it is killed, never because its session has expired.
 */
final class Services {
    private static final int COPIES = 2;
    private static final long FAULT_INTERVAL_MICROS_MAX = 1_000_000;

    private final World world;
    private final RecipeClients recipes;
    private final RandomStream random;
    private final List<Service> services = new ArrayList<>();
    private int started;
    private boolean finished;

    Services(World world, RecipeClients recipes) {
        this.world = world;
        this.recipes = recipes;
        this.random = world.random.named("services");
    }

    void start() {
        // Runs with few clients are left to the other recipes, whose rare races need most of the steps.
        if (world.options.clients() <= 2) {
            return;
        }
        for (int i = 0; i < COPIES; i++) {
            services.add(launch(i));
        }
        world.again(() -> random.between(1, FAULT_INTERVAL_MICROS_MAX), () -> world.healed, () -> {
            int victim = random.below(COPIES);
            if (random.percent(10)) {
                services.get(victim).kill();
                services.set(victim, launch(victim));
            } else {
                recipes.injectFault(services.get(victim).process());
            }
        });
    }

    private Service launch(int index) {
        String name = "service" + ++started;
        int timeout = (int) random.between(RecipeClients.TIMEOUT_MILLIS_MIN, RecipeClients.TIMEOUT_MILLIS_MAX);
        Service service = new Service(
                world, recipes, random.named(name), name, world.options.servers() + index, timeout, () -> finished);
        service.process().start();
        return service;
    }

    /** Call this after every step. */
    void afterStep() {
        if (services.isEmpty()) {
            return;
        }
        recipes.checker().check();
        services.forEach(Service::check);
        if (!finished && services.stream().allMatch(Service::isSettled)) {
            world.trace(RecipeClients.TRACE_ID, "service settles", 0, 0);
            finished = true;
        }
        if (services.stream().allMatch(each -> each.process().hasExited())) {
            close();
        }
    }

    boolean isDone() {
        return services.isEmpty();
    }

    void close() {
        services.forEach(Service::kill);
        services.clear();
    }

    @Override
    public String toString() {
        return services.toString();
    }
}
