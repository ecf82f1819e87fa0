package io.zookit.client;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.ReloadReport;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ChildPageRequest;
import io.zookit.wire.ControlRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RequestEncoder;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session with an ensemble, or a {@linkplain #connectLongLived series} of them. Thread-safe. Each method sends a request immediately and returns a future of its
 * response, which fails with a {@link ClientException}. One callback thread runs the watchers and completes these
 * futures in the order of the server's responses, so a watcher is notified of a change before any future reflects it. A
 * stage that is attached to a future that is already complete runs on the attaching thread, and a thread that waits for
 * a future may run its stages too.
 *
 * <p>{@link #blocking} offers the same requests as blocking calls, which do not depend on the callback thread.
 *
 * <p>After a connection loss the client reconnects to any server and restores the session with its watches and
 * credentials. A write whose response was lost fails, and {@link ClientException#mayHaveHappened} is true. A read whose
 * response was lost is resent, unless a write was sent after the read. In that case the read fails too, because a
 * resent read could return the effect of that later write. A read also fails once it has been the oldest request at
 * three connection losses.
 *
 * <p>Beyond 64 MiB of outstanding requests, further requests fail with {@link ErrorCode#THROTTLED_OP}. Beyond 8 MiB of
 * undelivered responses and events, the client stops reading until the callback thread catches up. While a blocking
 * call or a recipe waits for input, that limit is 64 MiB, and a callback that stays blocked at the limit makes the
 * connection time out. A response above 64 MiB closes the connection.
 */
public final class Client implements AutoCloseable {
    /** The version that matches every version. */
    public static final int ANY_VERSION = -1;

    private final ServerList servers;
    private final ClientEnvironment environment;
    private final SessionSeries series;
    private final RequestSender sender;
    private final KeeperCalls keeper;
    private final StreamCalls streamCalls;
    private final ChangeStreams streams;
    private final StateListeners stateListeners;
    private final List<Runnable> closeListeners;
    private final Client blockingView;
    private final Client directView;

    /** Creates a client for sessions that a {@link SocketDriver} or a {@link SteppedClient} drives. */
    Client(
            ServerList servers,
            SessionSeries series,
            StateListeners stateListeners,
            ClientEnvironment environment,
            SessionExecutor driver) {
        this.servers = servers;
        this.series = series;
        this.stateListeners = stateListeners;
        this.environment = environment;
        closeListeners = new CopyOnWriteArrayList<>();
        sender = new RequestSender(servers, series, environment, driver);
        keeper = new KeeperCalls(sender);
        streamCalls = new StreamCalls(servers, sender);
        streams = new ChangeStreams(streamCalls, series.isLongLived, () -> series.ioFailure);
        stateListeners.add(streams::state);
        series.lossListener = streams::lost;
        blockingView = new Client(this, sender.with(Delivery.BLOCKING), null, null);
        directView = new Client(this, sender.with(Delivery.DIRECT), blockingView, null);
    }

    /**
     * Creates a view of a client.
     *
     * @param blockingView null to create that view itself, which only {@link BlockingClient} uses
     * @param directView null to create that view or the blocking one
     */
    private Client(Client base, RequestSender sender, @Nullable Client blockingView, @Nullable Client directView) {
        this.sender = sender;
        servers = base.servers;
        series = base.series;
        environment = base.environment;
        streamCalls = base.streamCalls;
        streams = base.streams;
        closeListeners = base.closeListeners;
        stateListeners = directView == null ? series.directListeners : base.stateListeners;
        keeper = new KeeperCalls(sender);
        this.blockingView = blockingView == null ? this : blockingView;
        this.directView = directView == null ? this : directView;
    }

    /**
     * Validates a connect string without connecting.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static void checkServers(String servers) {
        ServerList.parse(servers, new Random());
    }

    /**
     * Starts to connect and returns immediately. Requests wait for the connection.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    public static Client connect(ClientOptions options) {
        return ClientConnector.connect(options, false, InetAddress::getAllByName);
    }

    /**
     * Like {@link #connect}, but the client opens a new session after each expiry, with the same credentials. It ends only when it is closed or a
     * server rejects its credentials. While it cannot obtain them, as when the KDC is unreachable, it logs the cause and retries.
     *
     * <p>At an expiry, pending requests fail with {@link ErrorCode#SESSION_EXPIRED}, and state listeners receive {@link SessionState#EXPIRED} and
     * then {@link SessionState#CONNECTING}. Each watcher receives the event for a removed watch, and can set its watch again. Change streams
     * continue. The ephemeral znodes are gone, so use {@link #session} for work that depends on one.
     */
    public static Client connectLongLived(ClientOptions options) {
        return ClientConnector.connect(options, true, InetAddress::getAllByName);
    }

    /** Returns whether this object continues with a new session after an expiry. */
    public boolean isLongLived() {
        return sender.isLongLived();
    }

    /**
     * Returns a view that is bound to the current session, or this object if it is not long-lived. Once that session has expired, the view's
     * requests fail and its {@link #isSessionCertain} stays false. State listeners, change streams and {@link #close} apply to the whole client.
     */
    public Client session() {
        if (!isLongLived()) {
            return this;
        }
        ClientSession current = sender.session();
        Client blocking = new Client(this, blockingView.sender.boundTo(current), null, null);
        Client direct = new Client(this, directView.sender.boundTo(current), blocking, null);
        return this == directView ? direct : new Client(this, sender.boundTo(current), blocking, direct);
    }

    /**
     * Waits for a future and returns its result. A future completes after all earlier callbacks, so use
     * {@link #blocking} while holding a lock that a callback needs.
     *
     * @throws ClientException if the request failed
     */
    public static <T> T await(CompletableFuture<T> response) {
        try {
            return response.get();
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof ClientException known) {
                throw known.again();
            }
            throw new IllegalStateException("a request failed with an unexpected exception", failure.getCause());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            boolean read = response instanceof ResponseFuture<?> own && own.isRead();
            ClientException failure = new ClientException(
                    ErrorCode.CONNECTION_LOSS, "", !read, "Interrupted while waiting for a response.");
            failure.initCause(interrupted);
            throw failure;
        }
    }

    /** Returns a blocking view of this client. */
    public BlockingClient blocking() {
        return new BlockingClient(blockingView);
    }

    /**
     * Returns a view of this session for recipes, which must make progress while the application's callbacks are blocked.
     * Its futures, watchers, state listeners and {@link #later} tasks run on the I/O thread, in order. <em>They must never
     * block</em>, close the client or call application code. Change streams still use the callback thread.
     *
     * <p>Remove a watcher or listener through the view that added it. While this view has a pending request or a state
     * listener, the client reads ahead of a slow callback thread. Block only through {@link ClientEnvironment#await}, so that a
     * deadlock with a callback ends in a timeout.
     */
    public Client direct() {
        return directView;
    }

    /**
     * Returns this session's only object of a class, which the first call creates. It lets the instances of a recipe share state, because a server
     * cannot distinguish the ephemeral znodes of one session. The factory must not call this method.
     */
    public <T> T attachment(Class<T> type, Supplier<T> factory) {
        return type.cast(sender.session().attachments().computeIfAbsent(type, absent -> factory.get()));
    }

    boolean isInputAwaited() {
        return hasBlockingRequests() || directView.sender.hasPendingRequests() || !series.directListeners.isEmpty();
    }

    boolean hasBlockingRequests() {
        return blockingView.sender.hasPendingRequests();
    }

    /** Returns the current session state. */
    public SessionState state() {
        return sender.session().state();
    }

    /**
     * Returns whether the session, and with it every ephemeral znode it owns, cannot have expired. That is the case while the client is connected
     * and less than two thirds of the session timeout have passed since it <em>sent</em> the last request that a server acknowledged. The result is
     * false after a long process pause, after packet loss in either direction, and as soon as {@link #close} is called. It becomes true again when
     * a server acknowledges a newer request. A long-lived client reports on its current session, so check a lock or a {@link #session} view instead.
     *
     * <p>With Zookit servers this holds for every session timeout. Apache ZooKeeper servers keep responding for
     * {@code syncLimit} ticks after they lose contact with the leader, so with those servers the guarantee needs a
     * session timeout of at least 1.5 * ({@code syncLimit} + 1) ticks, and further limits apply: see "Session
     * certainty" in {@code docs/develop/java-client.md}. The bound allows for the leader's record of a session, which
     * can lag by a third of the timeout plus one tick.
     */
    public boolean isSessionCertain() {
        return sender.session().isCertain(sender.now());
    }

    /** Returns how long {@link #isSessionCertain} stays true if the connection stays open but no response arrives. Zero if it is false. */
    public Duration remainingCertainty() {
        return Duration.ofMillis(sender.session().certainMillis(sender.now()));
    }

    /** Returns the shortest timeout that a server has granted to the session, or the requested one before the session is established. */
    public Duration sessionTimeout() {
        return Duration.ofMillis(sender.session().shortestTimeoutMillis());
    }

    /**
     * Returns whether the server is known to keep watches of different modes on one path. That is true of Zookit, and of ZooKeeper 3.9 or later
     * once it has sent a watch event on this connection. Sends no request.
     */
    public boolean supportsIndependentWatches() {
        return sender.session().supportsIndependentWatches();
    }

    /**
     * Adds a listener for later changes of the session state. The listener runs on the callback thread, and exceptions
     * that it throws are logged.
     */
    public void addStateListener(Consumer<SessionState> listener) {
        stateListeners.add(listener);
    }

    /** Removes a state listener. */
    public void removeStateListener(Consumer<SessionState> listener) {
        stateListeners.remove(listener);
    }

    /** Adds a listener that {@link #close} runs on the calling thread, before it closes the session. The listener may block. */
    public void addCloseListener(Runnable listener) {
        closeListeners.add(listener);
    }

    /** Removes a close listener. */
    public void removeCloseListener(Runnable listener) {
        closeListeners.remove(listener);
    }

    /** Returns the session id, or 0 before the session is established. */
    public long sessionId() {
        return sender.session().sessionId();
    }

    /** Returns the chroot of the connect string, or an empty string if it has none. */
    public String chroot() {
        return servers.chroot();
    }

    /** Creates a znode with the {@linkplain ClientOptions#DEFAULT_ACL default ACL} and returns its path, including the sequence number if it is sequential. */
    public CompletableFuture<String> create(String path, byte @Nullable [] data, CreateMode mode) {
        return create(path, data, mode, series.defaultAcl, 0);
    }

    /** Creates a znode and returns its path, including the sequence number if it is sequential. */
    public CompletableFuture<String> create(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis) {
        return create(
                RequestEncoder.createOperation(mode),
                new Change.Create(path, data, mode, acl, ttlMillis),
                response -> servers.toClient(response.readRequiredString()));
    }

    /** Creates a znode and returns its path and stat. Apache ZooKeeper 3.4 does not support this request. */
    public CompletableFuture<Change.Result> createWithStat(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis) {
        OpCode usual = RequestEncoder.createOperation(mode);
        return create(
                usual == OpCode.CREATE ? OpCode.CREATE2 : usual,
                new Change.Create(path, data, mode, acl, ttlMillis),
                response -> new Change.Result(servers.toClient(response.readRequiredString()), response.readStat()));
    }

    /** Like {@link #createWithParents(String, byte[], CreateMode, List, long)} with the default ACL. */
    public CompletableFuture<String> createWithParents(String path, byte @Nullable [] data, CreateMode mode) {
        return createWithParents(path, data, mode, series.defaultAcl, 0);
    }

    /**
     * Creates a znode and its missing ancestors, including the chroot, and returns its path. Fails with {@link ErrorCode#NODE_EXISTS} if the znode
     * exists. New ancestors are persistent, have no data and get the same ACL, which must therefore grant this client {@code CREATE}.
     *
     * <p>This takes several requests and is not atomic: ancestors remain if the znode cannot be created, and requests that the caller sends before
     * the future completes may take effect first.
     */
    public CompletableFuture<String> createWithParents(
            String path, byte @Nullable [] data, CreateMode mode, List<Acl> acl, long ttlMillis) {
        byte[] ownData = data == null ? null : data.clone();
        List<Acl> ownAcl = List.copyOf(acl);
        return new ParentCreation(
                        sender.toServer(path, mode.isSequential()),
                        () -> create(path, ownData, mode, ownAcl, ttlMillis),
                        ancestor -> createAncestor(ancestor, ownAcl))
                .start();
    }

    private CompletableFuture<String> createAncestor(String serverPath, List<Acl> acl) {
        String path = servers.toClient(serverPath);
        byte[] body = RequestEncoder.create(serverPath, new byte[0], acl, CreateMode.PERSISTENT, 0);
        return sender.send(OpCode.CREATE, path, body, response -> path);
    }

    private <T> CompletableFuture<T> create(OpCode operation, Change.Create created, Call.Decoder<T> decoder) {
        byte[] body = RequestEncoder.create(
                sender.toServer(created), created.data(), created.acl(), created.mode(), created.ttlMillis());
        return sender.send(operation, created.path(), body, decoder);
    }

    /** Deletes a znode that has no children, and returns its path. */
    public CompletableFuture<String> delete(String path, int version) {
        return sender.send(
                OpCode.DELETE, path, RequestEncoder.pathAndInt(sender.toServer(path), version), response -> path);
    }

    /**
     * Deletes a znode and all its descendants, and returns how many znodes this call deleted: 0 if the znode does not exist. Holds the paths of the
     * subtree in memory.
     *
     * <p>This takes several requests and is not atomic. After a failure, part of the subtree may be gone, whatever
     * {@link ClientException#mayHaveHappened} returns, and the call can be repeated. It fails with {@link ErrorCode#NOT_EMPTY} if other clients
     * keep creating znodes in the subtree during five retries.
     *
     * @throws IllegalArgumentException if the path is the root of the server's tree
     */
    public CompletableFuture<Integer> deleteRecursively(String path) {
        if (sender.toServer(path).equals(ZnodePath.ROOT)) {
            throw new IllegalArgumentException("The root znode cannot be deleted");
        }
        return new DeletionRequests(this, path).send();
    }

    /**
     * Deletes a znode and all its descendants in one transaction, if the server announces support for ClickHouse
     * Keeper's recursive remove operation. Succeeds if the znode does not exist.
     *
     * <p>Fails without deleting anything with {@link ErrorCode#UNIMPLEMENTED} if the server lacks the operation,
     * {@link ErrorCode#NOT_EMPTY} if the subtree exceeds the given limit or the server's limit, and
     * {@link ErrorCode#NO_AUTH} unless the parent and every znode grant DELETE. {@link #deleteRecursively} works in
     * these cases. This method reads the server's feature flags before it sends the delete, so later requests may
     * overtake the delete.
     *
     * @param znodesMax the most znodes to delete, including the given one
     * @return the path
     */
    public CompletableFuture<String> deleteAtomically(String path, int znodesMax) {
        return keeper.deleteAtomically(path, znodesMax);
    }

    /**
     * Returns the stat of a znode ({@code exists}), or fails with {@link ErrorCode#NO_NODE}. The watcher is notified of
     * the next change, including the znode's creation.
     */
    public CompletableFuture<Stat> stat(String path, @Nullable Consumer<WatchEvent> watcher) {
        return sender.read(OpCode.EXISTS, path, JuteReader::readStat, Watches.Kind.DATA, watcher);
    }

    /**
     * Returns the data and stat of a znode. The watcher is notified when the data is next set or the znode is deleted.
     */
    public CompletableFuture<Data> get(String path, @Nullable Consumer<WatchEvent> watcher) {
        return sender.read(OpCode.GET_DATA, path, Responses::data, Watches.Kind.DATA, watcher);
    }

    /** Returns the children of a znode. The watcher is notified when a child is next created or deleted. */
    public CompletableFuture<Children> children(String path, @Nullable Consumer<WatchEvent> watcher) {
        return sender.read(OpCode.GET_CHILDREN2, path, Responses::children, Watches.Kind.CHILDREN, watcher);
    }

    /**
     * Returns one page of a znode's children, for lists that are too long for {@link #children}. A child that exists during the whole listing is
     * in exactly one page, and any other in at most one. A server without this operation returns all children as the only page.
     *
     * <p>Fails with {@link ErrorCode#BAD_ARGUMENTS} if the session has reconnected or moved to a server that cannot continue the listing. Discard
     * the earlier pages then, and start again.
     *
     * @param cursor {@link ChildPage#FIRST}, or the cursor of the previous page
     */
    public CompletableFuture<ChildPage> childPage(String path, String cursor) {
        String name = sender.toServer(path);
        Call<ChildPage> call = sender.call(
                OpCode.GET_CHILDREN2,
                path,
                ChildPageRequest.encode(name, cursor),
                body -> Responses.childPage(body, path, cursor));
        call.standardBody = RequestEncoder.pathWithoutWatch(name);
        return sender.send(call);
    }

    /**
     * Returns the children of a znode with their data and stats, and the names of the children that this session may
     * not read. Holds the whole result in memory.
     *
     * <p>This takes one request if the server supports ClickHouse Keeper's "list with stat and data" operation. If the
     * server does not, if a child is unreadable, or if the response exceeds a limit, the children are read with
     * pipelined requests. The result is then not atomic, and omits children that are deleted in the meantime. In both
     * cases, requests that the caller sends before the future completes may take effect first.
     */
    public CompletableFuture<ChildData> childrenWithData(String path) {
        return keeper.tryList(path, true, KeeperProtocol::childData)
                .thenCompose(listed -> listed.isPresent()
                        ? CompletableFuture.completedFuture(listed.get())
                        : new ChildDataReader(this, path).start());
    }

    /**
     * Returns the children of a znode with their stats if one request can read them, or empty if the caller has to use
     * {@link #children}. The result is empty if the server does not support ClickHouse Keeper's "list with stat and
     * data" operation, if the znode or a child is unreadable, if the response exceeds a limit, or if the connection is
     * lost after the request was sent. Requests that the caller sends before the future completes may take effect
     * first.
     */
    public CompletableFuture<Optional<ChildStats>> tryChildrenWithStats(String path) {
        return keeper.tryList(path, false, KeeperProtocol::childStats);
    }

    /** Sets the data of a znode and returns its new stat. */
    public CompletableFuture<Stat> set(String path, byte @Nullable [] data, int version) {
        return sender.send(
                OpCode.SET_DATA,
                path,
                RequestEncoder.setData(sender.toServer(path), data, version),
                JuteReader::readStat);
    }

    /** Returns the ACL of a znode. */
    public CompletableFuture<AccessList> accessList(String path) {
        return sender.send(OpCode.GET_ACL, path, RequestEncoder.path(sender.toServer(path)), Responses::accessList);
    }

    /** Sets the ACL of a znode. The version is the expected ACL version. */
    public CompletableFuture<Stat> setAccessList(String path, List<Acl> acl, int version) {
        return sender.send(
                OpCode.SET_ACL, path, RequestEncoder.setAcl(sender.toServer(path), acl, version), JuteReader::readStat);
    }

    /** Completes when the connected server has applied everything that was committed before this call. */
    public CompletableFuture<String> sync(String path) {
        return sender.send(OpCode.SYNC, path, RequestEncoder.path(sender.toServer(path)), response -> path);
    }

    /** Returns the paths of this session's ephemeral znodes that start with a prefix. */
    public CompletableFuture<List<String>> ephemerals(String prefix) {
        return sender.send(
                OpCode.GET_EPHEMERALS,
                prefix,
                RequestEncoder.path(sender.toServer(prefix)),
                response ->
                        response.readStrings().stream().map(servers::toClient).toList());
    }

    /** Returns the number of descendants of a znode. */
    public CompletableFuture<Integer> descendants(String path) {
        return sender.send(
                OpCode.GET_ALL_CHILDREN_NUMBER, path, RequestEncoder.path(sender.toServer(path)), JuteReader::readInt);
    }

    /** Returns the identities that the server has authenticated for this client ({@code whoAmI}). */
    public CompletableFuture<List<Id>> identities() {
        return sender.send(OpCode.WHO_AM_I, "", new byte[0], Responses::identities);
    }

    /** Adds a persistent watch, which remains until it is removed, and returns its path. The znode need not exist. */
    public CompletableFuture<String> watch(String path, WatchMode mode, Consumer<WatchEvent> watcher) {
        String name = sender.toServer(path);
        Watches.Kind kind = mode == WatchMode.PERSISTENT ? Watches.Kind.PERSISTENT : Watches.Kind.PERSISTENT_RECURSIVE;
        Call<String> call =
                sender.call(OpCode.ADD_WATCH, path, RequestEncoder.pathAndInt(name, mode.code()), response -> path);
        call.watching = new Call.WatchRegistration(kind, name, sender.registered(watcher));
        return sender.send(call);
    }

    /**
     * Opens a stream that delivers a subtree and then each of its changes once, across reconnects. The stream holds the
     * path of every znode in memory.
     */
    public ChangeStream changes(String path, ChangeListener listener) {
        sender.toServer(path);
        return streams.open(path, ChangeStream.FROM_SNAPSHOT, listener);
    }

    /**
     * Resumes a stream after a position that {@link ChangeStream#zxid} has returned, in this or another process. If the connected server has not
     * reached that zxid, the stream waits for it to catch up. If the zxid is not part of the ensemble's history, the stream reports
     * {@link ChangeListener#missed} and delivers the whole subtree.
     *
     * <p>Only a Zookit server that has not loaded a newer snapshot can detect a zxid that a restore skipped. Other
     * servers report only the znodes that changed after it. No server can detect a reused zxid.
     */
    public ChangeStream changesSince(String path, long zxid, ChangeListener listener) {
        sender.toServer(path);
        if (zxid < 0) {
            throw new IllegalArgumentException("Invalid zxid " + zxid);
        }
        return streams.open(path, zxid, listener);
    }

    /**
     * Checks that the server has a watch of this client on a path. Fails with {@link ErrorCode#NO_WATCHER} otherwise.
     */
    public CompletableFuture<String> checkWatches(String path, WatchType type) {
        return sender.send(
                OpCode.CHECK_WATCHES,
                path,
                RequestEncoder.pathAndInt(sender.toServer(path), type.code()),
                response -> path);
    }

    /**
     * Removes this client's watches on a path and notifies their watchers. Fails with {@link ErrorCode#NO_WATCHER} if
     * there are none.
     *
     * @param evenAlone whether to remove the watches locally if no server is connected
     */
    public CompletableFuture<String> removeWatches(String path, WatchType type, boolean evenAlone) {
        String name = sender.toServer(path);
        Call<String> call = sender.call(
                OpCode.REMOVE_WATCHES, path, RequestEncoder.pathAndInt(name, type.code()), response -> path);
        call.watchRemoval = new Call.WatchRemoval(type, name, evenAlone);
        return sender.send(call);
    }

    /**
     * Removes one watcher from a znode without notifying it, and returns immediately. If it was the last watcher, the
     * server's watch is removed too. Apache ZooKeeper before 3.5 keeps that watch until it fires.
     */
    public void unwatch(String path, Consumer<WatchEvent> watcher) {
        sender.toServer(path);
        streamCalls.unwatch(path, WatchType.ANY, sender.registered(watcher));
    }

    /** Reads the data of several znodes atomically ({@code multiRead}). */
    public CompletableFuture<DataTogether> getTogether(List<String> paths) {
        byte[] body = MultiRequests.reads(
                OpCode.GET_DATA, paths.stream().map(sender::toServer).toList());
        Call<List<DataTogether.Part>> call = sender.call(OpCode.MULTI_READ, "", body, MultiRequests::dataParts);
        return sender.send(call).thenApply(parts -> new DataTogether(call.zxid, List.copyOf(parts)));
    }

    /**
     * Lists the children of several znodes atomically ({@code multiRead}). Returns one result per path, which is empty if
     * the znode does not exist. Any other error fails the whole request.
     */
    public CompletableFuture<List<Optional<List<String>>>> childrenTogether(List<String> paths) {
        byte[] body = MultiRequests.reads(
                OpCode.GET_CHILDREN, paths.stream().map(sender::toServer).toList());
        return sender.send(OpCode.MULTI_READ, "", body, MultiRequests::childrenParts);
    }

    /**
     * Applies several changes atomically, in one transaction. On failure, the exception has the path of the rejected
     * change.
     */
    public CompletableFuture<List<Change.Result>> multi(List<Change> changes) {
        List<Change> all = changes.stream()
                .map(change -> DefaultAcl.apply(change, series.defaultAcl))
                .toList();
        byte[] body = MultiRequests.changes(all, sender::toServer);
        return sender.send(OpCode.MULTI, "", body, response -> MultiRequests.results(response, all, servers::toClient));
    }

    /** Runs a task on the callback thread, after all callbacks queued so far. */
    public void later(Runnable step) {
        sender.later(step);
    }

    /** Returns whether the calling thread is the callback thread, which cannot wait for another callback. */
    public boolean isCallbackThread() {
        return sender.isCallbackThread();
    }

    /**
     * Changes the ensemble's membership ({@code reconfig}) and returns the new configuration. Pass {@code null} for
     * lists that are not used.
     */
    public CompletableFuture<Data> reconfigure(
            @Nullable String joining, @Nullable String leaving, @Nullable String members, long version) {
        return sender.send(
                OpCode.RECONFIG, "", RequestEncoder.reconfig(joining, leaving, members, version), Responses::data);
    }

    /**
     * Requests that the connected server, which must be the leader, transfer the leadership to another voter. The future completes when the request
     * is accepted; the transfer itself can still fail. Requires a Zookit server and write permission on {@code /zookeeper/config}.
     */
    public CompletableFuture<Boolean> transferLeadership(long serverId) {
        return sender.control(OptionalLong.empty(), ControlRequest.TRANSFER_LEADERSHIP, serverId, response -> true);
    }

    /**
     * Like {@link #transferLeadership(long)}, but only if the connected server is {@code leaderId}. Fails like
     * {@link #drain(long, boolean)} otherwise.
     */
    public CompletableFuture<Boolean> transferLeadership(long leaderId, long targetId) {
        return sender.control(
                OptionalLong.of(leaderId), ControlRequest.TRANSFER_LEADERSHIP, targetId, response -> true);
    }

    /**
     * Starts or stops draining the connected server. A drained server disconnects and rejects all clients whose
     * sessions are not {@linkplain ClientOptions#ADMINISTRATIVE administrative}. Requires a Zookit server and write
     * permission on {@code /zookeeper/config}.
     */
    public CompletableFuture<Boolean> drain(boolean draining) {
        return sender.control(OptionalLong.empty(), ControlRequest.DRAIN, draining ? 1 : 0, response -> true);
    }

    /**
     * Like {@link #drain(boolean)}, but only if the connected server is the member with the given id. Prefer this
     * method, because a gateway, a load balancer or a reconnect can lead to any member. Another server does nothing
     * and responds with {@link ErrorCode#BAD_ARGUMENTS}. A server that cannot check the id responds with
     * {@link ErrorCode#UNIMPLEMENTED}.
     */
    public CompletableFuture<Boolean> drain(long serverId, boolean draining) {
        return sender.control(OptionalLong.of(serverId), ControlRequest.DRAIN, draining ? 1 : 0, response -> true);
    }

    /**
     * Sends a control request that has no method of its own, and returns the body of its response. {@code docs/internals/protocol.md} describes the
     * actions. Requires a Zookit server and write permission on {@code /zookeeper/config}.
     */
    public CompletableFuture<byte[]> control(int action, long argument, byte[] payload) {
        return sender.control(
                ControlRequest.encode(OptionalLong.empty(), action, argument, payload),
                response -> response.readRaw(response.remaining()));
    }

    /**
     * Makes the connected server read its configuration file again and apply the changes of its limits and superusers.
     * Requires a Zookit server and write permission on {@code /zookeeper/config}, or a superuser if the server skips ACLs.
     *
     * @param dryRun whether only to validate the file and to list the changes
     */
    public CompletableFuture<ReloadReport> reload(boolean dryRun) {
        return new ReloadPoller(sender, environment, OptionalLong.empty()).start(dryRun);
    }

    /**
     * Like {@link #reload(boolean)}, but only if the connected server is the member with the given id. Fails like
     * {@link #drain(long, boolean)} otherwise.
     */
    public CompletableFuture<ReloadReport> reload(long serverId, boolean dryRun) {
        return new ReloadPoller(sender, environment, OptionalLong.of(serverId)).start(dryRun);
    }

    /**
     * Adds credentials for this connection and all later ones ({@code addAuth}). The future completes when a server
     * accepts them. If a server rejects them, the session ends and the future fails with {@link ErrorCode#AUTH_FAILED}.
     * If no server is reached in time, it fails with {@link ErrorCode#CONNECTION_LOSS} and the credentials are
     * discarded. With a Zookit server, only the latest eight expiring credentials for the same identities are kept.
     */
    public CompletableFuture<Boolean> authenticate(String scheme, byte[] secret) {
        return sender.authenticate(scheme, secret);
    }

    /** Closes the session, which deletes its ephemeral znodes. Waits up to five seconds for a server to confirm. */
    @Override
    public void close() {
        try {
            closeListeners.forEach(Runnable::run);
        } finally {
            sender.close();
        }
    }

    /** Returns the clock, randomness, timers and blocking for code that is built on this client. */
    public ClientEnvironment environment() {
        return environment;
    }
}
