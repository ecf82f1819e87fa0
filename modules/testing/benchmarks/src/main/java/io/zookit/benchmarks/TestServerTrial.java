package io.zookit.benchmarks;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures a new JVM that starts one test server and closes it, as the first test of a build does. {@code test-server.sh} puts both test servers in
 * {@code CLASSPATH}, because the driver has no dependencies.
 */
final class TestServerTrial {
    private static final String TITLE = "first start of a test server";
    private static final int ROUNDS = 9;

    private record TestServer(String name, String className) {}

    private static final List<TestServer> SERVERS = List.of(
            new TestServer(ServerCommand.ZOOKIT, "io.zookit.testserver.ZookitTestServer"),
            new TestServer("curator", "org.apache.curator.test.TestingServer"));

    private TestServerTrial() {}

    /** Prints the table. With the name of a test server's class as its argument, is the measured process instead. */
    public static void main(String[] words) throws Exception {
        if (words.length == 1) {
            Class.forName(words[0])
                    .asSubclass(AutoCloseable.class)
                    .getConstructor()
                    .newInstance()
                    .close();
            System.exit(0);
        }
        SummaryTable table =
                new SummaryTable(SERVERS.stream().map(TestServer::name).toList(), List.of());
        for (int round = 0; round < ROUNDS; round++) {
            for (TestServer server : round % 2 == 0 ? SERVERS : SERVERS.reversed()) {
                measure(server, table);
            }
        }
        System.out.println(table.print());
    }

    private static void measure(TestServer server, SummaryTable table) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        JavaProgram.running().program("java").toString(),
                        TestServerTrial.class.getName(),
                        server.className)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        long cpuMillisBefore = ProcessCpu.endedChildrenMillis();
        long launchedNanos = System.nanoTime();
        if (command.start().waitFor() != 0) {
            throw new IOException(server.className + " did not start");
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - launchedNanos);
        table.add(TITLE, "ms", server.name, (double) millis);
        table.add(TITLE, "CPU ms", server.name, (double) (ProcessCpu.endedChildrenMillis() - cpuMillisBefore));
    }
}
