package io.zookit.history;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decodes log records, and extracts the create, delete, setData and setACL operations that took effect. */
final class Writes {
    /** The time follows the session, cxid and zxid in the header of a record. */
    private static final int TIME_OFFSET = 20;

    private Writes() {}

    static LoggedTxn decode(LogReader reader) {
        try {
            return TxnCodec.read(new JuteReader(reader.record().duplicate()));
        } catch (WireFormatException malformed) {
            throw new CorruptStorageException(
                    "The log record " + Zxid.text(reader.zxid()) + " is malformed: " + malformed.getMessage(),
                    malformed);
        }
    }

    /** Returns the time of the current record without decoding it. */
    static long timeMillis(LogReader reader) {
        ByteBuffer record = reader.record();
        return record.getLong(record.position() + TIME_OFFSET);
    }

    static List<Txn> of(Txn txn) {
        if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            return multi.parts().stream()
                    .filter(part -> pathOrNull(part) != null)
                    .toList();
        }
        return pathOrNull(txn) != null ? List.of(txn) : List.of();
    }

    /** Returns the path of each wanted change, in the order of {@link SubtreeState#apply}. A closeSession without a list has none. */
    static List<String> paths(Txn txn, Predicate<String> isWanted) {
        List<String> listed = txn instanceof Txn.CloseSession close ? close.paths() : null;
        var paths = listed != null
                ? new TreeSet<>(listed).stream()
                : of(txn).stream().map(Writes::path);
        return paths.filter(isWanted).toList();
    }

    /** Returns whether a transaction closes a session without listing its znodes, because it has too many or the log is old. */
    static boolean isUnlistedClose(Txn txn) {
        return txn instanceof Txn.CloseSession close && close.paths() == null;
    }

    /** Returns the path of an element of {@link #of}. */
    static String path(Txn write) {
        return Objects.requireNonNull(pathOrNull(write));
    }

    private static @Nullable String pathOrNull(Txn txn) {
        return switch (txn) {
            case Txn.SetData set -> set.path();
            case Txn.Create create -> create.path();
            case Txn.Delete delete -> delete.path();
            case Txn.SetAcl set -> set.path();
            case Txn.Multi _, Txn.Check _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> null;
        };
    }
}
