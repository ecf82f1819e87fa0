package io.zookit.cli.data;

import io.zookit.model.Acl;
import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.wire.LoggedTxn;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Formats transactions as text.
 *
 * @param withData whether to show znode data, in hexadecimal; it may contain secrets
 */
record TxnText(boolean withData) {
    String line(LoggedTxn logged) {
        String digest =
                logged.digest() == null ? "" : " digest " + logged.digest().value();
        return Zxid.text(logged.header().zxid()) + " "
                + Instant.ofEpochMilli(logged.header().timeMillis())
                + " session 0x" + Long.toHexString(logged.header().sessionId()) + " cxid "
                + logged.header().cxid() + " " + body(logged.txn()) + digest;
    }

    private String body(Txn txn) {
        String details = switch (txn) {
            case Txn.Create create ->
                (create.ephemeral() ? " ephemeral" : "")
                        + (create.ttlMillis() > 0 ? " ttl " + create.ttlMillis() + " ms" : "")
                        + " acl " + aclText(create.acl()) + dataText(create.data())
                        + " parent cversion " + create.parentCversion();
            case Txn.SetData set -> dataText(set.data()) + " version " + set.version();
            case Txn.SetAcl set -> " acl " + aclText(set.acl()) + " aversion " + set.aversion();
            case Txn.CreateSession session -> " timeout " + session.timeoutMillis() + " ms";
            case Txn.CloseSession session -> session.paths() == null ? "" : " " + session.paths();
            case Txn.Rejected rejected -> " " + rejected.code();
            case Txn.Multi multi -> multi.parts().stream().map(this::body).collect(Collectors.joining("; ", " [", "]"));
            case Txn.Delete _, Txn.Check _ -> "";
        };
        String path = pathOf(txn);
        return txn.type().name().toLowerCase(Locale.ROOT) + (path == null ? "" : " " + path) + details;
    }

    private String dataText(byte @Nullable [] data) {
        return dataText(data == null ? null : ByteBuffer.wrap(data));
    }

    String dataText(@Nullable ByteBuffer data) {
        if (data == null) {
            return " data none";
        }
        byte[] shown = new byte[withData ? data.remaining() : 0];
        data.duplicate().get(shown);
        return " data " + data.remaining() + " bytes"
                + (withData ? " " + HexFormat.of().formatHex(shown) : "");
    }

    /** Returns the path of a transaction that affects a single znode, otherwise {@code null}. */
    static @Nullable String pathOf(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> create.path();
            case Txn.SetData set -> set.path();
            case Txn.SetAcl set -> set.path();
            case Txn.Delete delete -> delete.path();
            case Txn.Check check -> check.path();
            case Txn.Multi _, Txn.CreateSession _, Txn.CloseSession _, Txn.Rejected _ -> null;
        };
    }

    /**
     * Formats an ACL as comma-separated {@code scheme:id:permissions}. For a digest, shows only the user, because the
     * hash is as sensitive as a password.
     */
    static String aclText(List<Acl> acl) {
        return acl.stream()
                .map(entry -> entry.id().scheme() + ":" + shown(entry) + ":" + permissions(entry.permissions()))
                .collect(Collectors.joining(","));
    }

    private static String shown(Acl entry) {
        String id = entry.id().id();
        return entry.id().scheme().equals("digest") && id.indexOf(':') >= 0 ? id.substring(0, id.indexOf(':')) : id;
    }

    private static String permissions(int bits) {
        String letters = "rwcda";
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < letters.length(); i++) {
            if ((bits & (1 << i)) != 0) {
                text.append(letters.charAt(i));
            }
        }
        return text.toString();
    }
}
