package io.zookit.cli.files;

import io.zookit.cli.common.Timestamps;
import io.zookit.model.Acl;
import io.zookit.model.Escapes;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.wire.LoggedTxn;
import java.nio.charset.StandardCharsets;
import java.text.DateFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats transactions like Apache ZooKeeper's TxnLogToolkit, whose output scripts parse: one line each, with data and
 * full ACLs.
 */
final class ApacheTxnText {
    private final DateFormat time = DateFormat.getDateTimeInstance(DateFormat.SHORT, DateFormat.LONG);

    /** Formats an entry. For one that cannot be decoded, shows its size. */
    String line(ApacheLog.Entry entry) {
        LoggedTxn logged = entry.txn();
        return logged == null ? "no transaction in " + entry.record().length + " bytes" : line(logged);
    }

    String line(LoggedTxn logged) {
        return Timestamps.localized(time, logged.header().timeMillis())
                + " session 0x" + Long.toHexString(logged.header().sessionId())
                + " cxid 0x" + Integer.toHexString(logged.header().cxid())
                + " zxid 0x" + Long.toHexString(logged.header().zxid())
                + " " + name(logged.txn().type()) + " " + body(logged.txn());
    }

    private static String name(OpCode type) {
        return switch (type) {
            case CREATE_SESSION -> "createSession";
            case CLOSE_SESSION -> "closeSession";
            case CREATE -> "create";
            case CREATE2 -> "create2";
            case CREATE_TTL -> "createTTL";
            case CREATE_CONTAINER -> "createContainer";
            case DELETE -> "delete";
            case DELETE_CONTAINER -> "deleteContainer";
            case SET_DATA -> "setData";
            case SET_ACL -> "setACL";
            case RECONFIG -> "reconfig";
            case CHECK -> "check";
            case MULTI -> "multi";
            case ERROR -> "error";
            default -> "unknown " + type.code();
        };
    }

    private static String body(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create(create);
            case Txn.SetData set -> set.path() + "," + text(set.data()) + "," + set.version();
            case Txn.SetAcl set -> "'" + set.path() + ",v{" + aclParts(set.acl()) + "}," + set.aversion();
            case Txn.Delete delete -> "'" + delete.path();
            case Txn.Check check -> "'" + check.path() + "," + check.version();
            case Txn.CreateSession session -> Integer.toString(session.timeoutMillis());
            case Txn.Rejected rejected -> Integer.toString(rejected.code());
            case Txn.CloseSession session -> {
                List<String> paths = session.paths();
                yield paths == null
                        ? ""
                        : paths.stream().map(path -> "'" + path).collect(Collectors.joining(",", "v{", "}"));
            }
            case Txn.Multi multi ->
                multi.parts().stream()
                        .map(part -> name(part.type()) + ":" + body(part))
                        .collect(Collectors.joining(";"));
        };
    }

    private static String create(Txn.Create create) {
        String common = create.path() + "," + text(create.data()) + ",[" + acl(create.acl()) + "]";
        return switch (create.type()) {
            case CREATE_CONTAINER -> common + "," + create.parentCversion();
            case CREATE_TTL -> common + "," + create.parentCversion() + "," + create.ttlMillis();
            default -> common + "," + create.ephemeral() + "," + create.parentCversion();
        };
    }

    private static String acl(List<Acl> acl) {
        return acl.stream().map(ApacheTxnText::entry).collect(Collectors.joining(", "));
    }

    private static String aclParts(List<Acl> acl) {
        return acl.stream().map(entry -> "s{" + entry(entry) + "}").collect(Collectors.joining(","));
    }

    private static String entry(Acl entry) {
        return entry.permissions() + ",s{'"
                + Escapes.controls(entry.id().scheme() + ",'" + entry.id().id()) + "}";
    }

    private static String text(byte @Nullable [] data) {
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    }
}
