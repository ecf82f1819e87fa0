package io.zookit.integrity;

import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.StoredValue;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.util.Optional;

/**
 * Decides whether a log without a snapshot starts with the empty tree. The first zxid of an epoch does not show that: the earlier epochs
 * may have had no transactions, or may have been in a snapshot that is lost.
 */
final class LogStart {
    private LogStart() {}

    /** Uses the digest of the first transaction if there is one, as from ZooKeeper 3.6, and otherwise the first change of a znode. */
    static boolean isEmptyTree(Storage storage) {
        try (LogReader reader = storage.log().read(0)) {
            for (boolean isFirst = true; reader.next(); isFirst = false) {
                LoggedTxn logged = TxnCodec.read(JuteReader.skippingData(reader.record()));
                LoggedTxn.Digest digest = logged.digest();
                if (isFirst
                        && digest != null
                        && digest.version() == LoggedTxn.Digest.CURRENT_VERSION
                        && (logged.txn() instanceof Txn.CreateSession || logged.txn() instanceof Txn.Rejected)) {
                    return digest.value() == LoggedTxn.Digest.OF_EMPTY_TREE;
                }
                Optional<Boolean> fits =
                        fitsEmptyTree(storage, logged.txn(), logged.header().sessionId() == 0);
                if (fits.isPresent()) {
                    return fits.get();
                }
            }
        } catch (WireFormatException malformed) {
            // The replay reports the record.
            return true;
        }
        return hasEpoch(storage);
    }

    /**
     * Returns whether the storage has an intact accepted epoch. A member stores its epoch beside the snapshots before it logs anything, so without it
     * that directory is lost.
     */
    private static boolean hasEpoch(Storage storage) {
        return StoredValues.ifIntact(storage.values(), StoredValue.ACCEPTED_EPOCH.key()) != null;
    }

    /**
     * Returns whether a transaction can be the first change of an empty tree, or empty if it fits every tree.
     * The first znode of a client is the first child that the root counts. The server
     * itself creates znodes when it restores a snapshot, and then gives the root the counter in that snapshot.
     */
    private static Optional<Boolean> fitsEmptyTree(Storage storage, Txn txn, boolean byServer) {
        if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            return raisesCounter(multi)
                    ? Optional.of(hasEpoch(storage))
                    : multi.parts().stream()
                            .flatMap(part -> fitsEmptyTree(storage, part, byServer).stream())
                            .findFirst();
        }
        String path = changedPath(txn);
        if (path.equals(ZnodePath.ROOT) || ZnodePath.isWithin(path, ZnodePath.ZOOKEEPER)) {
            return Optional.empty();
        }
        return Optional.of(txn instanceof Txn.Create create
                && path.lastIndexOf('/') == 0
                && (byServer || create.parentCversion() <= 1));
    }

    /**
     * Returns whether a multi creates and deletes a child of the root with a raised counter. The restore of an empty tree raises the root's counter
     * with a temporary child. Later counters then show nothing.
     */
    private static boolean raisesCounter(Txn.Multi multi) {
        return multi.parts().size() > 1
                && multi.parts().get(0) instanceof Txn.Create create
                && create.parentCversion() > 1
                && create.path().lastIndexOf('/') == 0
                && multi.parts().get(1) instanceof Txn.Delete delete
                && delete.path().equals(create.path());
    }

    /** Returns the root if the transaction changes no znode. */
    private static String changedPath(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create.path();
            case Txn.Delete delete -> delete.path();
            case Txn.SetData set -> set.path();
            case Txn.SetAcl set -> set.path();
            case Txn.Check _, Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> ZnodePath.ROOT;
        };
    }
}
