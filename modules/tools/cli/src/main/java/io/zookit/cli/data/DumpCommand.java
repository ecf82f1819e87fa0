package io.zookit.cli.data;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.HexConverter;
import io.zookit.cli.common.ToolException;
import io.zookit.model.Acl;
import io.zookit.model.Escapes;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.snapshotting.Recovery;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.LoggedTxn;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the log, or a snapshot, one line for each transaction, session or znode. */
@Command(
        name = "dump",
        description = "Print a stopped server's transaction log, or with --snapshot a snapshot, as text.",
        footer = "Password hashes in digest ACLs are omitted, and control characters are escaped.",
        mixinStandardHelpOptions = true)
public final class DumpCommand extends DataCommand {
    @Option(
            names = "--snapshot",
            arity = "0..1",
            fallbackValue = "newest",
            paramLabel = "ZXID",
            description = "Print this snapshot; without a zxid the newest one.")
    private @Nullable String snapshot;

    @Option(
            names = "--from",
            paramLabel = "ZXID",
            converter = HexConverter.class,
            description = "The first transaction to print.")
    private long from = 0;

    @Option(
            names = "--to",
            paramLabel = "ZXID",
            converter = HexConverter.class,
            description = "The last transaction to print.")
    private long to = Long.MAX_VALUE;

    @Option(
            names = "--path",
            paramLabel = "PATH",
            converter = Converters.Znode.class,
            description = "Print only entries for this znode and its descendants.")
    private @Nullable String path;

    @Option(
            names = "--session",
            paramLabel = "ID",
            converter = Converters.Session.class,
            description = "Print only the transactions and ephemeral znodes of this session.")
    private @Nullable Long session;

    @Option(names = "--data", description = "Print data too, as hexadecimal digits.")
    private boolean withData;

    @Override
    int run(Storage storage, PrintWriter out) {
        if (snapshot == null) {
            dumpLog(storage, bufferedOut());
        } else {
            dumpSnapshot(storage, snapshot, bufferedOut());
        }
        return ExitCodes.NORMAL;
    }

    private void dumpLog(Storage storage, PrintWriter out) {
        TxnText text = new TxnText(withData);
        try (LogReader reader = storage.log().read(from - 1)) {
            while (reader.next() && reader.zxid() <= to) {
                LoggedTxn logged = Recovery.decode(storage, reader.zxid(), reader.record());
                if (matchesFilters(logged.header(), logged.txn())) {
                    out.println(Escapes.controls(text.line(logged)));
                }
            }
        }
    }

    private boolean matchesFilters(TxnHeader header, Txn txn) {
        return (session == null || session == header.sessionId()) && (path == null || touches(txn, path));
    }

    private static boolean touches(Txn txn, String wanted) {
        return switch (txn) {
            case Txn.Multi(List<Txn> parts) -> parts.stream().anyMatch(part -> touches(part, wanted));
            case Txn.CloseSession(var paths) ->
                paths != null && paths.stream().anyMatch(each -> ZnodePath.isWithin(each, wanted));
            case Txn.Create _, Txn.Delete _, Txn.SetData _, Txn.SetAcl _, Txn.Check _ ->
                ZnodePath.isWithin(Objects.requireNonNull(TxnText.pathOf(txn)), wanted);
            case Txn.CreateSession _, Txn.Rejected _ -> false;
        };
    }

    private void dumpSnapshot(Storage storage, String which, PrintWriter out) {
        List<Long> zxids = storage.snapshots().zxids();
        if (zxids.isEmpty()) {
            throw new ToolException(place() + " has no snapshot; print the log without --snapshot");
        }
        long zxid = which.equals("newest") ? zxids.get(0) : new HexConverter().convert(which);
        storage.snapshots().read(zxid, new SnapshotPrinter(out));
        out.println("snapshot of " + Zxid.text(zxid) + " is whole");
    }

    private final class SnapshotPrinter implements SnapshotSink {
        private final PrintWriter out;

        SnapshotPrinter(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void session(long id, int timeoutMillis) {
            if (path == null && (session == null || session == id)) {
                out.println("session 0x" + Long.toHexString(id) + " timeout " + timeoutMillis + " ms");
            }
        }

        @Override
        public void node(String each, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            if ((path != null && !ZnodePath.isWithin(each, path))
                    || (session != null && session != stat.ephemeralOwner())) {
                return;
            }
            String line = each + " czxid " + Zxid.text(stat.czxid()) + " mzxid " + Zxid.text(stat.mzxid()) + " pzxid "
                    + Zxid.text(stat.pzxid())
                    + " ctime " + Instant.ofEpochMilli(stat.ctime()) + " mtime " + Instant.ofEpochMilli(stat.mtime())
                    + " version " + stat.version() + " cversion " + stat.cversion() + " aversion " + stat.aversion()
                    + " owner 0x" + Long.toHexString(stat.ephemeralOwner()) + " acl " + TxnText.aclText(acl);
            out.println(Escapes.controls(line + new TxnText(withData).dataText(data)));
        }

        @Override
        public void mayHoldLater(long zxid) {
            out.println("it may hold transactions up to " + Zxid.text(zxid) + " in part");
        }

        @Override
        public void end(@Nullable Long digest) {
            out.println("digest " + (digest == null ? "not known" : digest.toString()));
        }
    }
}
