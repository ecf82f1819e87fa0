package io.zookit.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.client.Client;
import io.zookit.model.CreateMode;
import java.util.stream.IntStream;

/** The znodes that a test has created. */
final class Znodes {
    private int count;

    void write(Server server, int more) {
        try (Client client = server.connect()) {
            for (int i = 0; i < more; i++, count++) {
                client.blocking().create("/n" + count, value(count).getBytes(UTF_8), CreateMode.PERSISTENT);
            }
        }
    }

    /** Returns how many of these znodes a server has, and asserts that they are the oldest ones. */
    static int countOn(Server server) {
        Znodes found = new Znodes();
        try (Client client = server.connect()) {
            found.count = client.blocking().get("/").stat().numChildren() - 1;
        }
        found.assertComplete(server);
        return found.count;
    }

    int count() {
        return count;
    }

    Znodes copy() {
        Znodes copy = new Znodes();
        copy.count = count;
        return copy;
    }

    static String value(int number) {
        return ("value " + number + " ").repeat(100);
    }

    /** Asserts that a server has every acknowledged znode. */
    void assertComplete(Server server) {
        try (Client client = server.connect()) {
            var reads = IntStream.range(0, count)
                    .mapToObj(number -> client.get("/n" + number, null))
                    .toList();
            for (int number = 0; number < count; number++) {
                assertEquals(value(number), new String(reads.get(number).join().bytes(), UTF_8));
            }
        }
    }
}
