package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What an operator does to the files and the process of one server. */
final class Host {
    private final Member member;
    private final ConfigurationTemplate template;
    private final Set<Option> options;
    private final Path home;
    private final Path backup;
    private Layout layout;
    private boolean writeProtected;

    Host(Member member, ConfigurationTemplate template, Set<Option> options) throws IOException {
        this.member = member;
        this.template = template;
        this.options = options;
        home = member.data().getParent();
        backup = home.resolveSibling("backup-of-" + member.id());
        Files.createDirectories(home.resolve("logs"));
        createVolumes();
    }

    Member member() {
        return member;
    }

    /** Returns {@code dataDir}, and then {@code dataLogDir} if it is separate. */
    List<Path> volumes() {
        return options.contains(Option.SEPARATE_LOG_DIRECTORY)
                ? List.of(member.data(), home.resolve("datalog"))
                : List.of(member.data());
    }

    /** Sets the content of the next generated {@code zoo.cfg}. */
    void setTemplate(Layout next) {
        layout = next;
    }

    /** Returns the host of each voter in the template. */
    Map<Integer, String> configuredVoters() {
        return layout.voters().stream()
                .collect(Collectors.toMap(id -> id, id -> layout.line(id).host()));
    }

    void generateConfiguration() throws IOException {
        List<String> lines = new ArrayList<>(List.of("dataDir=" + member.data()));
        volumes().stream().skip(1).forEach(log -> lines.add("dataLogDir=" + log));
        lines.addAll(template.lines(member.id(), layout));
        Files.write(member.configuration(), lines);
    }

    /** Applies to the next Zookit processes. ZooKeeper is exempt, because with {@code reconfigEnabled} it would elect no leader. */
    void protectConfiguration(boolean readOnly) {
        writeProtected = readOnly;
    }

    void start() throws IOException {
        if (options.contains(Option.REGENERATED_AT_EACH_START)) {
            generateConfiguration();
        }
        member.protectConfiguration(writeProtected && member.kind() == Member.Kind.OURS);
        member.startAgain();
    }

    /** Waits until the process responds on its client port, and returns false if it exits instead. */
    boolean awaitStartup() throws Exception {
        Waiting.until(
                () -> !member.lives() || !member.word("srvr").isEmpty(),
                () -> "server " + member.id() + " responds or exits\n" + member.text());
        return member.lives();
    }

    void stop() throws InterruptedException {
        if (member.lives()) {
            member.end();
        }
        member.protectConfiguration(false);
    }

    void kill() throws InterruptedException {
        member.kill();
        member.protectConfiguration(false);
    }

    void wipe() throws IOException {
        deleteVolumes();
        createVolumes();
    }

    void backUp() throws IOException {
        Distribution.delete(Files.createDirectories(backup));
        volumes().forEach(volume -> Distribution.copy(volume, backup.resolve(volume.getFileName())));
    }

    void restore() throws IOException {
        replaceVolumes(backup);
    }

    void copyDataOf(Host other) throws IOException {
        replaceVolumes(other.home);
    }

    private void replaceVolumes(Path source) throws IOException {
        deleteVolumes();
        volumes().forEach(volume -> Distribution.copy(source.resolve(volume.getFileName()), volume));
        createVolumes();
    }

    private void deleteVolumes() throws IOException {
        for (Path volume : volumes()) {
            Distribution.delete(volume);
        }
    }

    private void createVolumes() throws IOException {
        for (Path volume : volumes()) {
            Files.createDirectories(volume);
        }
        Files.writeString(member.data().resolve("myid"), member.id() + "\n");
    }
}
