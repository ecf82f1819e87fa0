package io.zookit.assembly.procedures;

import io.zookit.assembly.procedures.Procedure.Action;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.assembly.procedures.Procedure.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Generates procedures that run {@linkplain Job jobs} on a new, migrated or converted directory. Between two jobs, they switch servers,
 * convert, rehearse, restore files or rename folders. After each step, all servers must serve every acknowledged write.
 */
final class MigrationProcedures {
    private static final int CHANGES = 2;
    private static final int CHANGES_IN_LONG_PROCEDURE = 4;

    private final Choices choices;
    private final Layout layout;
    private final Set<Option> options;

    private enum Origin {
        NEW,
        MIGRATED,
        CONVERTED
    }

    private interface Change {
        void applyTo(Migration migration) throws Exception;
    }

    private MigrationProcedures(Choices choices, Set<Option> options, int servers) {
        this.options = options;
        this.choices = choices;
        layout = Layout.of(servers, 0, choices.oneIn(2));
    }

    static Procedure generate(long seed) {
        Choices choices = new Choices(seed);
        Set<Option> options = choices.options();
        options.remove(Option.STANDALONE_DISABLED);
        // Most procedures have a standalone server, because a leader would replace the wrong data of a member.
        int servers = choices.oneIn(4) ? 3 : 1;
        return new Procedure(
                "migration " + seed, options, new MigrationProcedures(choices, options, servers).steps(seed));
    }

    /** Runs the {@linkplain Job#PUBLISHED published jobs} in random order. Four consecutive seeds cover both engines with one and three servers. */
    static Procedure publishedJobs(long seed) {
        Choices choices = new Choices(seed);
        Set<Option> options = choices.options();
        options.removeAll(Set.of(Option.STANDALONE_DISABLED, Option.QUORUM_TLS));
        options.add(Option.FREQUENT_SNAPSHOTS);
        MigrationProcedures generator = new MigrationProcedures(choices, options, seed % 4 < 2 ? 1 : 3);
        List<Step> steps = generator.firstSteps(seed % 2 == 0 ? Origin.NEW : Origin.MIGRATED);
        for (Job job : choices.shuffled(Job.PUBLISHED)) {
            JobStep step = new JobStep(job, true, 30 + choices.below(30), generator.layout, options);
            steps.add(generator.step(step.toString(), step));
        }
        return new Procedure("published jobs " + seed, options, steps);
    }

    /** Consecutive seeds combine each job with each origin of the directory, because their numbers are coprime. */
    private List<Step> steps(long seed) {
        Origin origin = Origin.values()[Math.floorMod(seed, Origin.values().length)];
        List<Step> steps = firstSteps(origin);
        steps.add(job(seed));
        if (choices.oneIn(3)) {
            steps.add(change("use the layout of release 1.2.0", layout.ids(), Migration::useOldLayout));
        }
        int changes = choices.oneIn(3) ? CHANGES_IN_LONG_PROCEDURE : CHANGES;
        for (int i = 0; i < changes; i++) {
            steps.add(choices.any(possibleSteps()));
        }
        steps.add(job(seed + Job.ALL.size() / 2));
        return steps;
    }

    private List<Step> firstSteps(Origin origin) {
        Step first = origin == Origin.NEW
                ? change("start Zookit", layout.ids(), Migration::switchToZookit)
                : change("start ZooKeeper", layout.ids(), Migration::installZooKeeper);
        List<Step> steps = new ArrayList<>();
        steps.add(step(first.description() + " with " + layout, deployment -> {
            deployment.configure(layout.ids(), layout);
            first.action().applyTo(deployment);
        }));
        if (origin == Origin.MIGRATED) {
            steps.add(change("switch to Zookit", layout.ids(), Migration::switchToZookit));
        } else if (origin == Origin.CONVERTED) {
            steps.add(change("convert", layout.ids(), Migration::convert));
        }
        return steps;
    }

    private Step job(long number) {
        JobStep step =
                new JobStep(Job.ALL.get(Math.floorMod(number, Job.ALL.size())), choices.oneIn(2), layout, options);
        return step(step.toString(), step);
    }

    private Step step(String description, Action action) {
        return new Step(description, Set.of(), Optional.of(new Goal(layout, Goal.Kind.PROMISED)), action);
    }

    private List<Step> possibleSteps() {
        List<Integer> ids = choices.oneIn(2) ? choices.shuffled(layout.ids()) : List.of(choices.any(layout.ids()));
        List<Step> possible = new ArrayList<>(List.of(
                change("switch to Zookit", ids, Migration::switchToZookit),
                change("switch to the image", ids, Migration::switchToImage),
                change("switch to ZooKeeper", ids, Migration::switchToZooKeeper),
                change("convert", ids, Migration::convert),
                change("restore outdated files", ids, Migration::restoreOutdatedFiles),
                whileStopped("reinstall, start empty, restore the files", layout.ids(), this::reinstall)));
        if (layout.ids().size() == 1) {
            possible.add(change("rehearse", ids, Migration::rehearse));
            possible.add(change("rename the live folder and back", ids, Migration::renameLiveFolderAndBack));
        }
        return possible;
    }

    private void reinstall(Deployment deployment) throws Exception {
        forEach(deployment, layout.ids(), Migration::reinstall);
        forEach(deployment, layout.ids(), Migration::start);
        for (int id : layout.ids()) {
            // A session, such as a health check's, is the first transaction.
            deployment.host(id).member().connect().close();
        }
        deployment.stopAll();
        forEach(deployment, layout.ids(), Migration::restoreFiles);
    }

    private Step change(String description, List<Integer> ids, Change change) {
        return whileStopped(description, ids, deployment -> forEach(deployment, ids, change));
    }

    private Step whileStopped(String description, List<Integer> ids, Action action) {
        return step(description + " on " + ids, deployment -> {
            deployment.stop(ids);
            action.applyTo(deployment);
            forEach(deployment, ids, Migration::start);
        });
    }

    private static void forEach(Deployment deployment, List<Integer> ids, Change change) throws Exception {
        for (int id : ids) {
            change.applyTo(deployment.migration(id));
        }
    }
}
