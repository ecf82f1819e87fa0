package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Profiles servers under each load, and reports the CPU time of each thread and the most frequent top frames. */
final class ProfileTrial {
    private final BenchmarkOptions options;
    private final JavaProgram java;
    private final Function<SummaryRow, AlternatingServers.Starting<LoadTarget>> starting;
    private final PrintStream progress;

    /** @param starting selects how the servers of a row are started */
    ProfileTrial(
            BenchmarkOptions options,
            JavaProgram java,
            Function<SummaryRow, AlternatingServers.Starting<LoadTarget>> starting,
            PrintStream progress) {
        this.options = options;
        this.java = java;
        this.starting = starting;
        this.progress = progress;
    }

    /** Profiles each kind of server under each scenario, each time in fresh processes, and returns the report. */
    String run() throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        for (ServerCommand command : options.servers()) {
            for (SummaryRow row : options.rows()) {
                progress.printf("profiling %s, %s%n", command.name(), row.title());
                try (LoadTarget servers = starting.apply(row).start(command)) {
                    text.append(profile(servers, row.load()));
                }
            }
        }
        return text.toString();
    }

    private String profile(LoadTarget servers, MeasuredLoad load) throws IOException, InterruptedException {
        throwCompiledCodeAway(servers);
        Duration limit = options.warmUp();
        (limit == null ? WarmUp.THOROUGH : WarmUp.atMost(limit)).run(servers, List.of(load));
        List<Recorded> recordings = new ArrayList<>();
        try {
            for (long process : servers.processes()) {
                recordings.add(new Recorded(process));
            }
            for (Recorded recording : recordings) {
                recording.begin();
            }
            LoadResult result = load.on(servers, options.measured());
            for (Recorded recording : recordings) {
                recording.end();
            }
            return report(servers, load, result, recordings);
        } finally {
            for (Recorded recording : recordings) {
                Files.deleteIfExists(recording.file);
            }
        }
    }

    /**
     * Runs a throwaway recording before the warm-up. The first recording in a process instruments classes and thereby
     * discards all JIT-compiled code, which would undo an earlier warm-up.
     */
    private void throwCompiledCodeAway(LoadTarget servers) throws IOException, InterruptedException {
        for (long process : servers.processes()) {
            java.jcmd(process, "JFR.start", "name=first", "settings=profile");
            java.jcmd(process, "JFR.stop", "name=first");
        }
    }

    private String report(LoadTarget servers, MeasuredLoad load, LoadResult result, List<Recorded> recordings)
            throws IOException {
        StringBuilder text = new StringBuilder("%n## %s, %s: %,.0f op/s, %.2f CPU us/op while profiled%n"
                .formatted(servers.name(), load.title(), result.throughput(), result.serverCpuMicros()));
        int size = recordings.size();
        int members = servers instanceof ServerGroup group ? group.servers().size() : size;
        int leader = servers instanceof ServerGroup ensemble && members > 1 ? ensemble.leader() : 0;
        for (int place = 0; place < size; place++) {
            if (size > 1) {
                text.append(
                        "%n### %s%n".formatted(place == leader ? "leader" : place < members ? "follower" : "gateway"));
            }
            text.append("%n".formatted()).append(recordings.get(place).report(result.operations()));
        }
        return text.toString();
    }

    /** The profile of one server over an interval. */
    private final class Recorded {
        private final long process;
        private final Path file;
        private ThreadTimes before = ThreadTimes.NONE;
        private ThreadTimes after = ThreadTimes.NONE;

        Recorded(long process) throws IOException {
            this.process = process;
            file = Files.createTempFile(options.directory(), "load", ".jfr");
        }

        void begin() throws IOException, InterruptedException {
            java.jcmd(process, "JFR.start", "name=load", "settings=profile");
            before = ThreadTimes.now(process, java);
        }

        void end() throws IOException, InterruptedException {
            after = ThreadTimes.now(process, java);
            java.jcmd(process, "JFR.stop", "name=load", "filename=" + file);
        }

        /** Formats the report, with times per operation of the whole load. */
        String report(long operations) throws IOException {
            return after.since(before, operations)
                    + System.lineSeparator()
                    + TopFrames.read(file).print();
        }
    }
}
