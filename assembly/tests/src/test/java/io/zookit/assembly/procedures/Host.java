package io.zookit.assembly.procedures;

import io.zookit.assembly.fixture.Application;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.procedures.Procedure.Option;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.WaitReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** What an operator does to the files and the process of one server. */
final class Host {
    static final int WRITE_PAUSE_MILLIS = 100;

    private final Member member;
    private final ConfigurationTemplate template;
    private final Set<Option> options;
    private final Path home;
    private final Path backup;
    private volatile Layout layout;
    private boolean writeProtected;
    private boolean editedByHand;
    private List<String> settings = List.of();

    /** The writes that a client has seen in this data. It may have more. */
    private volatile Set<String> knownWrites = Set.of();

    private Set<String> writesInBackup = Set.of();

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

    /** Adds lines to each generated {@code zoo.cfg}. */
    void setSettings(String... lines) {
        settings = List.of(lines);
    }

    /** Changes {@code zoo.cfg}, and keeps the next starts from generating it again. */
    void editConfiguration(UnaryOperator<String> edit) throws IOException {
        Files.writeString(member.configuration(), edit.apply(Files.readString(member.configuration())));
        editedByHand = true;
    }

    boolean hasServerLines() {
        return !Layout.STANDALONE.equals(layout);
    }

    Set<String> knownWrites() {
        return knownWrites;
    }

    void setKnownWrites(Set<String> names) {
        knownWrites = names;
    }

    /** Called by the background thread of the {@link Application} while this server runs, and otherwise only between the steps. */
    void addKnownWrites(Set<String> names) {
        Set<String> all = new HashSet<>(knownWrites);
        all.addAll(names);
        knownWrites = all;
    }

    /**
     * Keeps writing to this server while it serves. Like an application with a session, it does not use a server that lacks its last
     * write, such as a new one that has formed an ensemble with other empty servers. It also avoids a member without server lines.
     */
    void writeUntilDisconnected(Application application) throws IOException, InterruptedException {
        if (!application.continuesAfter(0) || member.mode().isEmpty() || !hasServerLines()) {
            return;
        }
        try {
            Application.inSession(member, session -> {
                // The client would spend seconds on reconnecting to this one server, also to close its session.
                session.register(event -> {
                    if (event.getState() == KeeperState.Disconnected) {
                        session.getTestable().injectSessionExpiration();
                    }
                });
                if (application.findsLastWrite(session)) {
                    do {
                        addKnownWrites(Set.of(application.writeOne(session)));
                    } while (application.continuesAfter(WRITE_PAUSE_MILLIS));
                }
            });
        } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException disconnected) {
            // The caller continues with another server.
        } catch (KeeperException failure) {
            throw new AssertionError("A write failed on server " + member.id(), failure);
        }
    }

    /** Returns a field of a running Zookit member's status. */
    <T> Optional<T> report(Function<MemberStatus, T> field) {
        return member.kind() == Member.Kind.OURS && member.lives()
                ? MemberStatus.parse(member.word(MemberStatus.COMMAND)).map(field)
                : Optional.empty();
    }

    Optional<WaitReason> waitReason() {
        return report(MemberStatus::waitReason);
    }

    ToolRun runTool(String... arguments) throws Exception {
        return member.runTool(arguments);
    }

    void generateConfiguration() throws IOException {
        List<String> lines = new ArrayList<>(List.of("dataDir=" + member.data()));
        volumes().stream().skip(1).forEach(log -> lines.add("dataLogDir=" + log));
        lines.addAll(template.lines(member.id(), layout));
        lines.addAll(settings);
        Files.write(member.configuration(), lines);
        editedByHand = false;
    }

    /** Applies to the next Zookit processes. ZooKeeper is exempt, because with {@code reconfigEnabled} it would elect no leader. */
    void protectConfiguration(boolean readOnly) {
        writeProtected = readOnly;
    }

    void start() throws IOException {
        if (options.contains(Option.REGENERATED_AT_EACH_START) && !editedByHand) {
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
        if (member.lives() || member.exitedByItself()) {
            member.end();
        }
        member.protectConfiguration(false);
    }

    void kill() throws InterruptedException {
        member.kill();
        member.protectConfiguration(false);
    }

    void wipe() throws IOException {
        knownWrites = Set.of();
        deleteVolumes();
        createVolumes();
    }

    void wipeWithId() throws IOException {
        wipe();
        Files.delete(member.data().resolve("myid"));
    }

    /** Copies the files one by one, as {@code cp -r} does. The server may be running. */
    void backUp() throws IOException {
        writesInBackup = knownWrites;
        Distribution.delete(Files.createDirectories(backup));
        for (Path volume : volumes()) {
            copyExisting(volume, backup.resolve(volume.getFileName()));
        }
    }

    private void copyExisting(Path source, Path target) throws IOException {
        try {
            if (Files.isDirectory(source)) {
                Files.createDirectories(target);
                for (Path entry : Distribution.list(source)) {
                    copyExisting(entry, target.resolve(entry.getFileName()));
                }
            } else if (Files.isRegularFile(source)) {
                Files.copy(source, target);
            }
        } catch (NoSuchFileException renamed) {
            if (!member.lives()) {
                throw renamed;
            }
        }
    }

    void restore() throws IOException {
        restoreBackupOf(this);
    }

    void restoreBackupOf(Host other) throws IOException {
        replaceVolumes(other.backup);
        knownWrites = other.writesInBackup;
    }

    void copyDataOf(Host other) throws IOException {
        replaceVolumes(other.home);
        knownWrites = other.knownWrites;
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
