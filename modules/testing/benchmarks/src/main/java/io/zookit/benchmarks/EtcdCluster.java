package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The processes of an etcd cluster on loopback. Closing it deletes their directories. */
final class EtcdCluster implements LoadTarget {
    static final String NAME = "etcd";

    private static final int START_TRIES = 300;
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** For each member, its client site and then the site that reserves its peer port. */
    private final List<ServerResources> sites = new ArrayList<>();

    private final List<ServerProcess> members = new ArrayList<>();

    private EtcdCluster() {}

    /** Starts the members, and waits until each has completed a write. */
    static EtcdCluster start(ServerCommand program, Path parent, int size) throws IOException, InterruptedException {
        EtcdCluster cluster = new EtcdCluster();
        try {
            for (int resources = 0; resources < 2 * size; resources++) {
                cluster.sites.add(ServerResources.below(parent, cluster.sites));
            }
            for (int member = 0; member < size; member++) {
                cluster.launch(program, member, size);
            }
            cluster.awaitWrites();
            return cluster;
        } catch (IOException | InterruptedException failure) {
            cluster.close();
            throw failure;
        }
    }

    private void launch(ServerCommand program, int member, int size) throws IOException {
        ServerResources resources = sites.get(2 * member);
        String peers = IntStream.range(0, size)
                .mapToObj(other -> "m" + other + "=" + url(2 * other + 1))
                .collect(Collectors.joining(","));
        List<String> words = new ArrayList<>(program.words());
        words.addAll(List.of(
                "--name=m" + member,
                "--data-dir=" + resources.data(),
                "--listen-client-urls=" + url(2 * member),
                "--advertise-client-urls=" + url(2 * member),
                "--listen-peer-urls=" + url(2 * member + 1),
                "--initial-advertise-peer-urls=" + url(2 * member + 1),
                "--initial-cluster=" + peers));
        members.add(ServerProcess.launch(new ServerCommand(NAME, words, Map.of(), Map.of()), resources));
    }

    private String url(int resources) {
        return "http://" + ServerResources.text(sites.get(resources).address());
    }

    private void awaitWrites() throws IOException, InterruptedException {
        LoadPlan plan = LoadPlan.of(this, new Scenario(Workload.SET, 1, members.size(), 1), Duration.ZERO, PAUSE);
        for (int left = START_TRIES; ; left--) {
            try {
                under(() -> EtcdLoad.run(plan));
                return;
            } catch (IOException notYet) {
                if (left == 0 || !members.stream().allMatch(ServerProcess::isAlive)) {
                    throw notYet;
                }
                Thread.sleep(PAUSE.toMillis());
            }
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return members.stream().map(ServerProcess::address).toList();
    }

    @Override
    public List<Long> processes() {
        return members.stream().map(ServerProcess::id).toList();
    }

    @Override
    public LoadResult under(Load load) throws IOException {
        return members.get(0).under(load);
    }

    @Override
    public void close() {
        ServerGroup.close(members, sites);
    }
}
