package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Sends changes in order, batched into pipelined multis that stay well below the server's default request limit of 1 MB. */
final class TransactionBatcher {
    private static final int CHANGES_MAX = 500;
    private static final int BYTES_MAX = 256 * 1024;
    private static final int IN_FLIGHT_MAX = 8;
    /**
     * The size above which a change is sent in its own request. A create of that size is split into a create and a
     * setData, because the data and the ACL together could exceed the server's request limit.
     */
    static final int UNBATCHED_BYTES = 1_000_000;
    /** The estimated overhead of a change, and of an ACL entry. */
    private static final int OTHER_BYTES = 64;

    /** The path and new ACL of a znode, and the ACL version that it must have. */
    record AclChange(Change.Create like, int aversion) {}

    private record PendingMulti(List<Change> changes, CompletableFuture<?> response) {}

    private final Client client;
    private final Deque<PendingMulti> unanswered = new ArrayDeque<>();
    private List<Change> next = new ArrayList<>();
    private int bytes;
    private long done;
    private final String advice;
    private @Nullable ErrorCode failure;

    TransactionBatcher(Client client) {
        this(client, "Run the restore again with --overwrite.");
    }

    /** @param advice the sentence that ends the message about a rejected change */
    TransactionBatcher(Client client, String advice) {
        this.client = client;
        this.advice = advice;
    }

    /** Returns the error of the change that was rejected, or {@code null} if none was. */
    @Nullable
    ErrorCode failure() {
        return failure;
    }

    void add(Change change) {
        int size = size(change);
        if (size > UNBATCHED_BYTES) {
            addAlone(change);
            return;
        }
        addTogether(change);
    }

    /** Adds changes that must be in the same transaction. */
    void addTogether(Change... changes) {
        int size = 0;
        for (Change change : changes) {
            size += size(change);
        }
        if (next.size() + changes.length > CHANGES_MAX || bytes + size > BYTES_MAX) {
            send();
        }
        next.addAll(List.of(changes));
        bytes += size;
    }

    private void addAlone(Change change) {
        if (change instanceof Change.Create create && create.data() != null) {
            addTogether(new Change.Create(create.path(), null, create.mode(), create.acl(), create.ttlMillis()));
            // Wait for the create. If it fails, the znode belongs to another client.
            finish();
            add(new Change.SetData(create.path(), create.data(), 0));
        } else if (change instanceof Change.SetData set) {
            send();
            send(List.of(change), client.set(set.path(), set.data(), set.version()));
        } else {
            addTogether(change);
        }
    }

    /**
     * Sets the ACL of each given create operation on the existing znode at its path, after all earlier changes. A multi
     * cannot contain setACL, so these are separate, pipelined requests.
     */
    void setAcls(List<AclChange> changes) {
        finish();
        List<PendingMulti> sent = new ArrayList<>();
        for (AclChange change : changes) {
            Change.Create each = change.like();
            CompletableFuture<Stat> changed = client.setAccessList(each.path(), each.acl(), change.aversion());
            sent.add(new PendingMulti(List.of(each), changed));
        }
        sent.forEach(this::await);
    }

    /** Sends the remaining changes and waits for all responses. */
    void finish() {
        send();
        while (!unanswered.isEmpty()) {
            awaitFirst();
        }
    }

    private void send() {
        if (!next.isEmpty()) {
            List<Change> changes = next;
            next = new ArrayList<>();
            bytes = 0;
            send(changes, client.multi(changes));
        }
    }

    private void send(List<Change> changes, CompletableFuture<?> response) {
        unanswered.add(new PendingMulti(changes, response));
        if (unanswered.size() > IN_FLIGHT_MAX) {
            awaitFirst();
        }
    }

    private void awaitFirst() {
        await(unanswered.remove());
    }

    private void await(PendingMulti sent) {
        try {
            Client.await(sent.response());
            done += sent.changes().size();
        } catch (ClientException failure) {
            String path = failure.path().isEmpty() ? sent.changes().get(0).path() : failure.path();
            throw refused(path, failure.code());
        }
    }

    /** Describes a rejected change and how far the restore got. */
    BackupException refused(String path, ErrorCode code) {
        failure = code;
        String why =
                switch (code) {
                    case NODE_EXISTS -> "another client created it during the restore";
                    case BAD_VERSION -> "another client changed it during the restore";
                    case NO_NODE -> "the znode or its parent does not exist";
                    case NO_AUTH -> "permission denied; use the superuser's credentials";
                    case INVALID_ACL ->
                        "the server rejected its ACL, possibly because of an unknown scheme; --no-acl omits ACLs";
                    case UNIMPLEMENTED -> "the server does not support this node type";
                    case CONNECTION_LOSS ->
                        "the connection was lost, possibly because the request exceeded the server's jute.maxbuffer";
                    default -> code.toString();
                };
        return new BackupException(
                path + " was not restored: " + why + ". " + done + " earlier changes remain in place. " + advice);
    }

    private static int size(Change change) {
        int size = OTHER_BYTES + length(change.path());
        if (change instanceof Change.Create create) {
            for (Acl entry : create.acl()) {
                size += OTHER_BYTES
                        + length(entry.id().scheme())
                        + length(entry.id().id());
            }
            return size + length(create.data());
        }
        return change instanceof Change.SetData set ? size + length(set.data()) : size;
    }

    /** Returns the encoded length, which may exceed the number of characters. */
    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    private static int length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
