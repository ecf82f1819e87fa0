package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.subtree.ClientZnodeSession;
import io.zookit.subtree.Plural;
import io.zookit.subtree.SubtreeDeletion;
import io.zookit.subtree.SubtreeException;
import java.io.IOException;

/** The {@code deleteall} command. It lists the whole subtree first, so that an unreadable znode stops it before any deletion. */
final class DeleteAllCommand {
    private static final int DEFAULT_BATCH_SIZE = 1000;
    /** Deleting more znodes than this needs confirmation. */
    private static final int DELETES_WITHOUT_CONFIRMATION = 20;
    /** The progress is shown for this many znodes or more, and the listing updates it at this interval. */
    private static final int PROGRESS_ZNODES = 10_000;
    /** The listed paths may take this fraction of the heap. */
    private static final int HEAP_DIVISOR = 8;

    private DeleteAllCommand() {}

    static void run(Shell shell, Arguments arguments) {
        arguments.requireAtMost(1);
        int batchSize = Math.max(1, arguments.number("b", DEFAULT_BATCH_SIZE));
        SubtreeWalk.unordered(shell, arguments.path(), walk -> {
            try (PathSpool paths = new PathSpool(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR)) {
                while (walk.hasNext()) {
                    paths.push(walk.next().readable().path());
                    if (paths.size() % PROGRESS_ZNODES == 0) {
                        shell.progress("Listed " + Plural.znodes(paths.size()));
                    }
                }
                shell.progress("");
                delete(shell, arguments, paths, batchSize);
            } catch (SubtreeException rejected) {
                throw CommandException.failed(ErrorMessages.of(rejected.code(), rejected.path()));
            } catch (IOException failure) {
                throw CommandException.failed("Cannot keep the paths in a temporary file: " + failure
                        + "\nTo use another directory, set CLIENT_JVMFLAGS=-Djava.io.tmpdir=DIRECTORY.");
            } finally {
                shell.progress("");
            }
        });
    }

    private static void delete(Shell shell, Arguments arguments, PathSpool paths, int batchSize) throws IOException {
        int znodes = paths.size();
        if (znodes > DELETES_WITHOUT_CONFIRMATION) {
            shell.confirm(Plural.znodes(znodes) + " will be deleted: " + arguments.path() + " and its descendants.");
        }
        boolean batched = arguments.number("b", -1) >= 0 || znodes == 1;
        if (batched || !deleteAtomically(shell.client(), arguments.path(), znodes)) {
            ClientZnodeSession session = new ClientZnodeSession(shell.client());
            while (paths.size() > 0) {
                if (znodes >= PROGRESS_ZNODES) {
                    shell.progress("Deleted " + (znodes - paths.size()) + " of " + Plural.znodes(znodes));
                }
                SubtreeDeletion.ofListed(arguments.path(), paths.popChunk(), batchSize)
                        .run(session);
            }
        }
    }

    /** Returns false, with nothing deleted, if the server cannot delete this subtree in one transaction. */
    private static boolean deleteAtomically(Client client, String path, int znodes) {
        try {
            Client.await(client.deleteAtomically(path, znodes));
            return true;
        } catch (ClientException failure) {
            return switch (failure.code()) {
                case UNIMPLEMENTED, NO_AUTH, NOT_EMPTY, BAD_ARGUMENTS -> false;
                default -> throw failure;
            };
        }
    }
}
