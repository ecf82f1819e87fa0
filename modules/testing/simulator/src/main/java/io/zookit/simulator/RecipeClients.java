package io.zookit.simulator;

import io.zookit.simulator.RecipeApplication.Activity;
import io.zookit.simulator.RecipeApplication.ForeignLock;
import io.zookit.simulator.check.RecipeChecker;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * In some simulations, runs several {@link RecipeApplication}s, injects client faults, and restarts an application
 * whose session has ended. The applications share the machines of the other clients, so network partitions affect them
 * too.
 */
final class RecipeClients {
    static final int TRACE_ID = 106;

    private static final int APPLICATIONS = 3;
    static final int TIMEOUT_MILLIS_MIN = 4 * Ensemble.TICK_MILLIS;
    static final int TIMEOUT_MILLIS_MAX = 16 * Ensemble.TICK_MILLIS;
    private static final long FAULT_INTERVAL_MICROS_MAX = 1_000_000;

    /** A run is short, so each one concentrates on one recipe to create contention. */
    enum Focus {
        LOCKS,
        ELECTION,
        QUEUE,
        PUBLISHING;

        private List<Activity> activities() {
            return switch (this) {
                case LOCKS -> List.of(Activity.EXCLUSIVE_LOCK, Activity.SHARED_LOCK, Activity.FOREIGN_LOCK);
                case ELECTION -> List.of(Activity.ELECTION, Activity.ELECTION, Activity.NUMBER);
                case QUEUE -> List.of(Activity.PUT, Activity.TAKE, Activity.TAKE);
                case PUBLISHING -> List.of(Activity.PUBLISH, Activity.PUBLISH, Activity.FOLLOW);
            };
        }
    }

    private final World world;
    private final RandomStream random;
    private final RecipeChecker checker;
    private final ForeignLock foreignLock;
    private final Services services;
    private final List<RecipeApplication> applications = new ArrayList<>();
    private final List<Activity> activities = new ArrayList<>();
    private int started;
    private boolean finished;

    RecipeClients(World world) {
        this.world = world;
        random = world.random.named("recipe clients");
        foreignLock = random.of(List.of(ForeignLock.values()));
        checker = new RecipeChecker(world.checkers.history(), RecipeApplication.QUEUE);
        services = new Services(world, this);
    }

    static Focus focusOf(SimulationOptions options) {
        return options.choice("recipe focus").of(List.of(Focus.values()));
    }

    void start() {
        if (!world.options.has(Feature.RECIPES)) {
            return;
        }
        services.start();
        List<Activity> focus = focusOf(world.options).activities();
        activities.addAll(List.of(Activity.values()));
        for (int i = 0; i < Activity.values().length; i++) {
            activities.addAll(focus);
        }
        for (int i = 0; i < APPLICATIONS; i++) {
            applications.add(launch(i));
        }
        world.again(() -> random.between(1, FAULT_INTERVAL_MICROS_MAX), () -> world.healed, () -> {
            int victim = random.below(APPLICATIONS);
            if (random.percent(10)) {
                world.trace(TRACE_ID, "recipe process killed", victim, 0);
                restart(victim);
            } else {
                injectFault(applications.get(victim).process());
            }
        });
    }

    private RecipeApplication launch(int index) {
        String name = "application" + ++started;
        int machine = world.options.servers() + index % (world.options.clients() + 1);
        int timeout = world.healed ? TIMEOUT_MILLIS_MAX : (int) random.between(TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
        RecipeApplication application = new RecipeApplication(world, this, random.named(name), name, machine, timeout);
        application.process().start();
        return application;
    }

    private void restart(int index) {
        applications.get(index).kill();
        applications.set(index, launch(index));
    }

    RecipeChecker checker() {
        return checker;
    }

    ForeignLock foreignLock() {
        return foreignLock;
    }

    Activity nextActivity() {
        return random.of(activities);
    }

    /** Injects a fault that may outlast the session, and returns its duration in microseconds. */
    long injectFault(ClientProcess process) {
        long timeoutMicros = process.timeoutMillis() * 1_000L;
        long micros = random.between(0, random.coin() ? timeoutMicros / 2 : 2 * timeoutMicros);
        switch (random.below(4)) {
            case 0 -> {
                world.trace(TRACE_ID, micros > timeoutMicros ? "recipe long pause" : "recipe pause", micros, 0);
                process.pause(micros);
            }
            case 1 -> {
                world.trace(TRACE_ID, "recipe requests stall", micros, 0);
                process.stall(true, micros);
            }
            case 2 -> {
                world.trace(TRACE_ID, "recipe responses stall", micros, 0);
                process.stall(false, micros);
            }
            default -> {
                world.trace(TRACE_ID, "recipe connection cut", 0, 0);
                process.cut();
            }
        }
        return micros;
    }

    /** Checks the invariants and advances the applications' life cycle. Call this after every step. */
    void afterStep() {
        services.afterStep();
        if (applications.isEmpty()) {
            return;
        }
        checker.check();
        for (int i = 0; i < applications.size(); i++) {
            RecipeApplication application = applications.get(i);
            application.check();
            if (!finished && application.process().hasExited()) {
                restart(i);
            }
        }
        if (finished && applications.stream().allMatch(each -> each.process().hasExited())) {
            closeApplications();
        }
    }

    /** Returns whether all applications have passed their final checks, after which they close their sessions. */
    boolean areFinished() {
        finished = finished || (applications.stream().allMatch(RecipeApplication::isSettled) && checker.isQueueEmpty());
        return finished;
    }

    /** Returns whether no application is running. */
    boolean isDone() {
        return applications.isEmpty() && services.isDone();
    }

    /** Ends all threads. */
    void close() {
        services.close();
        closeApplications();
    }

    private void closeApplications() {
        applications.forEach(RecipeApplication::kill);
        applications.clear();
    }

    @Override
    public String toString() {
        return "recipe clients " + applications + " " + services;
    }
}
