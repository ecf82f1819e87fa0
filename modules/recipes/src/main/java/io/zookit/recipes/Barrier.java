package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets several clients begin together and end together. Who enters leaves a mark, and who is done another one; a client that dies takes both along.
 * Each round needs a path of its own, whose data belong to the barrier.
 */
public final class Barrier implements AutoCloseable {
    private static final String ENTERED = "in-";
    private static final String DONE = "out-";
    private static final String SEPARATOR = ",";

    private final Client client;
    private final String path;
    private final String entered;
    private final Set<ChangeSignal> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private Barrier(Client client, String path, String entered) {
        this.client = client;
        this.path = path;
        this.entered = entered;
    }

    /** Enters, and waits until so many clients have. */
    public static Barrier enter(Client client, String path, int clients) throws InterruptedException {
        Requests requests = Requests.waiting(client, Deadline.NO_LIMIT);
        String entered = requests.createOnce(path, ENTERED, List.of(""), null).get(0);
        Barrier barrier = new Barrier(client, path, ZnodePath.name(entered));
        boolean all = false;
        try {
            barrier.awaitAll(clients, requests);
            all = true;
            return barrier;
        } finally {
            if (!all) {
                barrier.close();
            }
        }
    }

    /**
     * Who finds that all are there writes down who they are, before it goes on: it may be gone by the time the others look, who would then wait for
     * ever.
     */
    private void awaitAll(int clients, Requests requests) throws InterruptedException {
        RetryLimit writeLimit = requests.retryLimit();
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline(), waiting)) {
            while (true) {
                Data complete = requests.retry(() -> client.get(path, signal.watcher(path)));
                if (names(complete).contains(entered)) {
                    return;
                }
                List<String> there = requests.retry(() -> client.children(path, signal.watcher(path))).names().stream()
                        .filter(name -> name.startsWith(ENTERED))
                        .toList();
                if (there.size() < clients) {
                    signal.await();
                } else if (write(there, complete.stat().version(), requests, writeLimit)) {
                    return;
                }
            }
        }
    }

    private static List<String> names(Data complete) {
        byte[] names = complete.bytes();
        return names == null ? List.of() : List.of(new String(names, StandardCharsets.UTF_8).split(SEPARATOR, -1));
    }

    /** Returns false if another client wrote first or the response was lost. */
    private boolean write(List<String> there, int version, Requests requests, RetryLimit limit) {
        try {
            requests.await(client.set(path, String.join(SEPARATOR, there).getBytes(StandardCharsets.UTF_8), version));
            return true;
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.BAD_VERSION) {
                limit.check(failure);
            }
            return false;
        }
    }

    /**
     * Says that this client is done, and waits until all who have entered are, or are gone.
     *
     * @throws IllegalStateException when the barrier is closed meanwhile
     */
    public void leave() throws InterruptedException {
        Requests requests = Requests.waiting(client, Deadline.NO_LIMIT);
        List<String> done = requests.createOnce(path, DONE + entered + "-", List.of(""), null);
        try (ChangeSignal signal = new ChangeSignal(client, requests.deadline(), waiting)) {
            while (!areAllDone(requests.retry(() -> client.children(path, signal.watcher(path)))
                    .names())) {
                if (closed) {
                    throw new IllegalStateException("The barrier " + path + " was closed while a thread waited.");
                }
                signal.await();
            }
            close();
        } finally {
            Cleanup.delete(client, done);
        }
    }

    private static boolean areAllDone(List<String> names) {
        return names.stream().filter(name -> name.startsWith(ENTERED)).allMatch(name -> names.stream()
                .anyMatch(mark -> mark.startsWith(DONE + name + "-")));
    }

    /** Leaves without waiting for the others. */
    @Override
    public void close() {
        closed = true;
        Cleanup.delete(client, List.of(ZnodePath.child(path, entered)));
        waiting.forEach(ChangeSignal::signal);
    }
}
