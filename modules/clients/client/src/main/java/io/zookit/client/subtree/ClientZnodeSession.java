package io.zookit.client.subtree;

import io.zookit.client.AccessList;
import io.zookit.client.Change;
import io.zookit.client.Children;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.Data;
import io.zookit.client.DataTogether;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Reply;
import io.zookit.subtree.Write;
import io.zookit.subtree.ZnodeSession;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends the requests of the subtree library through a client. A failure of the session is a {@link ClientException}. */
public final class ClientZnodeSession implements ZnodeSession {
    private final Client client;
    private final Supplier<Client> rootClient;

    /** Wraps a client that has no chroot, or that is used only to read and delete. */
    public ClientZnodeSession(Client client) {
        this(client, () -> client);
    }

    /** @param rootClient returns a client of the same ensemble without a chroot */
    public ClientZnodeSession(Client client, Supplier<Client> rootClient) {
        this.client = client;
        this.rootClient = rootClient;
    }

    @Override
    public Iterator<Reply<Stat>> stats(List<String> paths) {
        return read(paths, path -> client.stat(path, null), stat -> stat);
    }

    @Override
    public Iterator<Reply<byte[]>> data(List<String> paths) {
        return read(paths, path -> client.get(path, null), Data::bytes);
    }

    @Override
    public Iterator<Reply<List<Acl>>> acls(List<String> paths) {
        return read(paths, client::accessList, AccessList::entries);
    }

    @Override
    public Iterator<Reply<List<String>>> children(List<String> paths) {
        return read(paths, path -> client.children(path, null), Children::names);
    }

    private static <R, T> Iterator<Reply<T>> read(
            List<String> paths, Function<String, CompletableFuture<R>> request, Function<R, @Nullable T> value) {
        List<CompletableFuture<R>> sent = paths.stream().map(request).toList();
        return IntStream.range(0, sent.size())
                .mapToObj(i -> {
                    ErrorCode error = outcome(sent.get(i));
                    return new Reply<T>(
                            paths.get(i),
                            error,
                            error == ErrorCode.OK ? value.apply(sent.get(i).join()) : null);
                })
                .iterator();
    }

    @Override
    public List<ErrorCode> execute(List<List<Write>> transactions) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        transactions.forEach(transaction -> sent.add(send(transaction)));
        return sent.stream().map(ClientZnodeSession::outcome).toList();
    }

    private CompletableFuture<?> send(List<Write> transaction) {
        if (Write.needsMulti(transaction)) {
            return client.multi(
                    transaction.stream().map(ClientZnodeSession::change).toList());
        }
        return switch (transaction.getFirst()) {
            case Write.Create create ->
                client.create(create.path(), create.data(), create.mode(), create.acl(), create.ttlMillis());
            case Write.SetData set -> client.set(set.path(), set.data(), set.version());
            case Write.SetAcl set -> client.setAccessList(set.path(), set.acl(), set.aversion());
            case Write.Delete(String path, int version) -> client.delete(path, version);
            case Write.Check _ -> throw new IllegalArgumentException("a check needs a multi");
        };
    }

    private static Change change(Write write) {
        return switch (write) {
            case Write.Create create ->
                new Change.Create(create.path(), create.data(), create.mode(), create.acl(), create.ttlMillis());
            case Write.SetData set -> new Change.SetData(set.path(), set.data(), set.version());
            case Write.Delete(String path, int version) -> new Change.Delete(path, version);
            case Write.Check(String path, int version) -> new Change.Check(path, version);
            case Write.SetAcl _ -> throw new IllegalArgumentException("a multi cannot set an ACL");
        };
    }

    @Override
    public long sync() {
        Client.await(client.sync(ZnodePath.ROOT));
        CompletableFuture<DataTogether> read = client.getTogether(List.of(ZnodePath.ZOOKEEPER));
        ErrorCode error = outcome(read);
        long zxid = error == ErrorCode.UNIMPLEMENTED ? 0 : Client.await(read).zxid();
        return zxid > 0 ? zxid : Long.MAX_VALUE;
    }

    @Override
    public String absolute(String path) {
        String chroot = client.chroot();
        return chroot.isEmpty() || !path.equals(ZnodePath.ROOT) ? chroot + path : chroot;
    }

    @Override
    public ZnodeSession withoutChroot() {
        return client.chroot().isEmpty() ? this : new ClientZnodeSession(rootClient.get());
    }

    private static ErrorCode outcome(CompletableFuture<?> response) {
        try {
            Client.await(response);
            return ErrorCode.OK;
        } catch (ClientException failure) {
            return switch (failure.code()) {
                case CONNECTION_LOSS,
                        SYSTEM_ERROR,
                        API_ERROR,
                        OPERATION_TIMEOUT,
                        REQUEST_TIMEOUT,
                        SESSION_EXPIRED,
                        SESSION_MOVED,
                        AUTH_FAILED,
                        SESSION_CLOSED_REQUIRE_SASL_AUTH -> throw failure;
                default -> failure.code();
            };
        }
    }
}
