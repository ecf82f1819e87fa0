package io.zookit.cli.config;

import io.zookit.cli.common.RecoveredState;
import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.tree.DataTree;
import io.zookit.tree.HeapLayout;
import io.zookit.tree.QuotaValues;
import io.zookit.wire.BlockContent;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The properties of stored data that matter for a migration: its sizes, its ACL schemes and its special znodes. */
final class DataProfile implements BlockContent {

    /** The first znode with each ACL scheme, including znodes that only the log still contains. */
    final SortedMap<String, String> schemes = new TreeMap<>();

    final long zxid;
    final int znodes;
    final int sessions;
    final long heapBytes;
    final int ephemeralsPerSessionMax;
    String largestPath = "/";
    int largestBytes;
    long ttlZnodes;
    /** The first path that is not ASCII. */
    @Nullable
    String nonAsciiPath;
    /** The first znode with quota limits that a client could not write again. */
    @Nullable
    String invalidQuota;

    DataProfile(RecoveredState state, Storage storage, HeapLayout layout) {
        DataTree tree = state.tree();
        zxid = state.zxid();
        znodes = tree.nodeCount();
        sessions = state.sessions().size();
        heapBytes = tree.heapBytes(layout);
        ephemeralsPerSessionMax = state.sessions().keySet().stream()
                .mapToInt(id -> tree.ephemerals(id).size())
                .max()
                .orElse(0);
        state.forEachZnode(this);
        try (LogReader log = storage.log().read(0)) {
            while (log.next() && log.zxid() <= zxid) {
                add(Recovery.decode(storage, log.zxid(), log.record()).txn());
            }
        }
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        add(path, data == null ? 0 : data.remaining(), acl);
        ttlZnodes += EphemeralOwner.isTtl(stat.ephemeralOwner()) ? 1 : 0;
        if (invalidQuota == null && path.startsWith("/zookeeper/quota/") && path.endsWith("/" + QuotaValues.LIMITS)) {
            byte[] text = new byte[data == null ? 0 : data.remaining()];
            if (data != null) {
                data.duplicate().get(text);
            }
            if (!QuotaValues.allows(path, text)) {
                invalidQuota = path;
            }
        }
    }

    private void add(Txn txn) {
        switch (txn) {
            case Txn.Create create ->
                add(create.path(), create.data() == null ? 0 : create.data().length, create.acl());
            case Txn.SetData set -> add(set.path(), set.data() == null ? 0 : set.data().length, List.of());
            case Txn.SetAcl set -> add(set.path(), 0, set.acl());
            case Txn.Multi multi -> multi.parts().forEach(this::add);
            case Txn.Delete _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> {}
        }
    }

    private void add(String path, int bytes, List<Acl> acl) {
        acl.forEach(entry -> schemes.putIfAbsent(entry.id().scheme(), path));
        if (nonAsciiPath == null && path.chars().anyMatch(character -> character > '~')) {
            nonAsciiPath = path;
        }
        if (bytes > largestBytes) {
            largestBytes = bytes;
            largestPath = path;
        }
    }
}
