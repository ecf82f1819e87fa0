package io.zookit.postgresserver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A PostgreSQL server of its own, on a free port of the loopback addresses. Its role {@code zookit} needs a password, and its commits are not
 * durable by default. PostgreSQL refuses to run as root, so root runs it as {@code nobody}. Not thread-safe.
 */
public final class PostgresProcess implements AutoCloseable {
    /** The password of the role. */
    public static final String PASSWORD = "pg-s3cret";

    /** Why a test is skipped. */
    public static final String MISSING =
            "PostgreSQL is not installed. Set POSTGRES_BIN to the directory of its programs";

    private static final List<String> AS_NOBODY =
            List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups");

    private final Path programs = programs().orElseThrow(() -> new IllegalStateException(MISSING));
    private final int port = Ports.free();
    private final Path directory;
    private final List<String> launcher = new ArrayList<>();
    private Optional<Process> namespace = Optional.empty();
    private Optional<Process> server = Optional.empty();

    /**
     * Creates a database, and starts its server.
     *
     * @param diskMegabytes the size of a private memory file system for the database, which only root can create; 0 uses the real disk
     */
    public PostgresProcess(int diskMegabytes) throws IOException, InterruptedException {
        // The directories of the build may be closed to the user nobody.
        directory = Files.createTempDirectory(Path.of("/tmp"), "zookit-postgres");
        Files.writeString(passwordFile(), PASSWORD + "\n");
        Files.createDirectory(disk());
        if (isRoot()) {
            run("chown", "-R", "65534:65534", directory.toString());
        }
        if (diskMegabytes > 0) {
            String script = "mount -t tmpfs -o size=" + diskMegabytes + "m none " + disk() + " && echo && exec cat";
            Process holder = new ProcessBuilder("unshare", "--mount", "sh", "-c", script).start();
            namespace = Optional.of(holder);
            if (holder.getInputStream().read() < 0) {
                throw new IOException("cannot mount a small disk");
            }
            launcher.addAll(List.of("nsenter", "--target=" + holder.pid(), "--mount"));
        }
        launcher.addAll(isRoot() ? AS_NOBODY : List.of());
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        run(
                program("initdb"),
                "--no-sync",
                "--no-locale",
                "--encoding=UTF8",
                "--wal-segsize=1",
                "--username=zookit",
                "--auth-local=trust",
                "--auth-host=scram-sha-256",
                "--pwfile=" + passwordFile(),
                data());
        start();
    }

    /** Returns whether the programs are in {@code POSTGRES_BIN}, or where Debian installs them. */
    public static boolean isInstalled() {
        return programs().isPresent();
    }

    private static Optional<Path> programs() {
        Stream<String> debian = IntStream.iterate(30, version -> version >= 14, version -> version - 1)
                .mapToObj(version -> "/usr/lib/postgresql/" + version + "/bin");
        return Stream.concat(Stream.ofNullable(System.getenv("POSTGRES_BIN")), debian)
                .map(Path::of)
                .filter(bin -> Files.isExecutable(bin.resolve("postgres")))
                .findFirst();
    }

    /** Returns whether this process may create a small disk. */
    public static boolean hasSmallDisks() throws IOException, InterruptedException {
        return isRoot()
                && new ProcessBuilder("unshare", "--mount", "true").start().waitFor() == 0;
    }

    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    public int port() {
        return port;
    }

    /** Returns the JDBC URL of the database behind a port of the loopback address. */
    public static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    public Path passwordFile() {
        return directory.resolve("password");
    }

    private Path disk() {
        return directory.resolve("disk");
    }

    private String data() {
        return disk().resolve("data").toString();
    }

    private String program(String name) {
        return programs.resolve(name).toString();
    }

    /** Starts the server unless it is running, and waits until it accepts connections. */
    public void start() throws IOException, InterruptedException {
        if (server.filter(Process::isAlive).isEmpty()) {
            server = Optional.of(command(
                            program("postgres"),
                            "-D",
                            data(),
                            "-p",
                            "" + port,
                            "-k",
                            directory.toString(),
                            "-h",
                            "127.0.0.1,127.0.0.2",
                            "--synchronous_commit=off",
                            "--wal_writer_delay=10s",
                            "--default_transaction_isolation=serializable")
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.resolve("log").toFile()))
                    .start());
        }
        while (command(program("pg_isready"), "-q", "-h", directory.toString(), "-p", "" + port)
                        .start()
                        .waitFor()
                != 0) {
            if (server.orElseThrow().waitFor(20, TimeUnit.MILLISECONDS)) {
                throw new IOException("PostgreSQL has ended: " + Files.readString(directory.resolve("log")));
            }
        }
    }

    /** Ends all processes of the server without a checkpoint. What they have not written is lost. */
    public void kill() throws IOException, InterruptedException {
        if (server.filter(Process::isAlive).isPresent()) {
            run("sh", "-c", "kill -QUIT " + server.get().pid());
            server.get().waitFor();
        }
    }

    /** Runs SQL statements, and returns their output. */
    public String sql(String statements) throws IOException, InterruptedException {
        return run(
                        program("psql"),
                        "-XAtq",
                        "-h",
                        directory.toString(),
                        "-p",
                        "" + port,
                        "-U",
                        "zookit",
                        "-d",
                        "postgres",
                        "-c",
                        statements)
                .strip();
    }

    /** Restarts the server with TLS, and returns its self-signed certificate, which is valid only for an address. */
    public Path enableTls(String address) throws IOException, InterruptedException {
        run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj",
                "/CN=test",
                "-addext",
                "subjectAltName=IP:" + address,
                "-keyout",
                data() + "/server.key",
                "-out",
                data() + "/server.crt");
        sql("ALTER SYSTEM SET ssl = on");
        kill();
        start();
        return Path.of(data(), "server.crt");
    }

    /** Copies the files of the killed server. */
    public void backUp() throws IOException, InterruptedException {
        run("cp", "-a", data(), data() + ".backup");
    }

    /** Replaces the files of the killed server with the copy. */
    public void restore() throws IOException, InterruptedException {
        run("sh", "-c", "rm -r " + data() + " && mv " + data() + ".backup " + data());
    }

    /** Uses up the free space of the small disk. */
    public void fillDisk() throws IOException, InterruptedException {
        if (namespace.isEmpty()) {
            throw new IllegalStateException("the database is on the real disk");
        }
        run("sh", "-c", "! cat /dev/zero > " + disk().resolve("filler"));
    }

    public void freeDisk() throws IOException, InterruptedException {
        run("rm", disk().resolve("filler").toString());
    }

    private ProcessBuilder command(String... arguments) {
        return new ProcessBuilder(
                        Stream.concat(launcher.stream(), Stream.of(arguments)).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true);
    }

    private String run(String... arguments) throws IOException, InterruptedException {
        Process process = command(arguments).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(List.of(arguments) + " failed: " + output);
        }
        return output;
    }

    @Override
    public void close() throws IOException {
        try {
            kill();
            namespace.ifPresent(Process::destroyForcibly);
            launcher.clear();
            run("rm", "-r", directory.toString());
        } catch (InterruptedException interrupted) {
            server.ifPresent(Process::destroyForcibly);
            Thread.currentThread().interrupt();
        }
    }
}
