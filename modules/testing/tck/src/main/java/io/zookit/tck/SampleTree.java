package io.zookit.tck;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.AppliedChange;
import io.zookit.spi.protocol.ReadView;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The znode tree that {@link ProtocolExtensionContract} passes to the extension under test. The znodes that the client
 * may not read are filled from a secret number, so that a test can detect a response that leaks their contents.
 */
final class SampleTree implements ReadView, WriteView {

    private static final String TOP = "/sample";
    private static final String CHILD = TOP + "/child";

    /** Which znodes the client may read. It has all other permissions. */
    enum Visibility {
        OPEN,
        ONLY_TOP_READABLE,
        UNREADABLE
    }

    boolean grew;
    boolean createdEphemeral;

    /** Whether the data of an unreadable znode was accessed. */
    boolean readSecretData;

    final List<AppliedChange> changes = new ArrayList<>();

    private final Map<String, Node> nodes = new TreeMap<>();

    SampleTree(Visibility visibility, int secret) {
        boolean topReadable = visibility != Visibility.UNREADABLE;
        boolean open = visibility == Visibility.OPEN;
        put(ZnodePath.ROOT, topReadable, topReadable ? 0 : secret, new byte[0]);
        put(TOP, topReadable, topReadable ? 0 : secret, topReadable ? new byte[1] : content(secret));
        put(CHILD, open, open ? 0 : secret, content(secret));
        put(CHILD + "/leaf", open, open ? 0 : secret, content(secret));
        for (int i = 0; !open && i < secret; i++) {
            put((topReadable ? CHILD : TOP) + "/secret-" + secret + "-" + i, false, secret, new byte[0]);
        }
    }

    private static byte[] content(int secret) {
        byte[] data = new byte[secret];
        Arrays.fill(data, (byte) secret);
        return data;
    }

    /** Returns the paths and the data that were written where the client can read them. */
    List<String> readableWrites() {
        return changes.stream()
                .filter(change -> change.stat() != null
                        && Optional.ofNullable(nodes.get(change.path()))
                                .filter(Node::readable)
                                .isPresent())
                .map(change -> change.path() + " " + Arrays.toString(change.data()))
                .toList();
    }

    /** The stat is a constant, because the standard operations return it without READ permission too. */
    private void written(String path, byte @Nullable [] data) {
        changes.add(
                new AppliedChange(path, data == null ? new byte[0] : data, new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1)));
    }

    private void put(String path, boolean readable, int version, byte @Nullable [] data) {
        nodes.put(path, new Node(this, path, readable, version, data == null ? new byte[0] : data));
    }

    private record Node(SampleTree tree, String path, boolean readable, int version, byte[] data) implements ZnodeView {

        @Override
        public boolean allows(int permission) {
            return readable || (permission & ~Permissions.READ) != 0;
        }

        @Override
        public byte[] data() {
            tree.readSecretData |= !readable;
            return data.clone();
        }

        @Override
        public Stat stat() {
            return new Stat(
                    1L + version,
                    1L + version,
                    version,
                    version,
                    version,
                    version,
                    version,
                    0,
                    data.length,
                    childNames().size(),
                    1L + version);
        }

        @Override
        public List<String> childNames() {
            return tree.nodes.keySet().stream()
                    .filter(other ->
                            other.length() > 1 && ZnodePath.parent(other).equals(path))
                    .map(ZnodePath::name)
                    .toList();
        }
    }

    @Override
    public @Nullable ZnodeView find(String path) {
        return nodes.get(path);
    }

    @Override
    public ErrorCode watchChildren(String path) {
        return ErrorCode.OK;
    }

    @Override
    public ErrorCode create(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode) {
        String name = mode.isSequential() ? path + String.format(Locale.ROOT, "%010d", changes.size()) : path;
        if (nodes.containsKey(name)) {
            return ErrorCode.NODE_EXISTS;
        }
        if (!nodes.containsKey(ZnodePath.parent(name))) {
            return ErrorCode.NO_NODE;
        }
        put(name, true, 0, data);
        grew = true;
        written(name, data);
        createdEphemeral |= mode.isEphemeral();
        return ErrorCode.OK;
    }

    @Override
    public ErrorCode setData(String path, byte @Nullable [] data) {
        Node node = nodes.get(path);
        if (node == null) {
            return ErrorCode.NO_NODE;
        }
        put(path, node.readable(), node.version() + 1, data);
        grew |= data != null && data.length > node.data.length;
        written(path, data);
        return ErrorCode.OK;
    }

    @Override
    public ErrorCode delete(String path) {
        Node node = nodes.get(path);
        if (node == null || !node.childNames().isEmpty()) {
            return node == null ? ErrorCode.NO_NODE : ErrorCode.NOT_EMPTY;
        }
        nodes.remove(path);
        changes.add(new AppliedChange(path, new byte[0], null));
        return ErrorCode.OK;
    }
}
