import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.recipes.Configuration;
import io.zookit.recipes.Election;
import java.util.concurrent.CompletableFuture;

/** The leader among the copies of this service writes the configured greeting to the existing znode /report. */
public class Service {
    public static void main(String[] arguments) throws Exception {
        var failure = new CompletableFuture<Exception>();
        try (Client client = Client.connectLongLived(ClientOptions.of(arguments[0]))) {
            Configuration greeting = Configuration.followOrDefault(
                    client, "/greeting", "hello".getBytes(UTF_8), value -> {}, failure::complete);
            Election.campaign(client, "/leader", arguments[1], token -> {
                while (true) {
                    write(client, token, new String(greeting.current().bytes(), UTF_8));
                    Thread.sleep(1000); // The end of the term interrupts this thread.
                }
            }, () -> System.out.println("standing by"));
            throw failure.get();
        }
    }

    /** A fenced write: the report stores the highest token, and rejects a former leader. */
    static void write(Client client, long token, String text) {
        Configuration.publish(client, "/report", old -> {
            if (old != null && old.length > 0 && Long.parseLong(new String(old, UTF_8).split(" ")[0]) > token) {
                throw new IllegalStateException("A later leader has written the report");
            }
            return (token + " " + text).getBytes(UTF_8);
        });
    }
}
