package io.zookit.client;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes request bodies and decodes response bodies of the client protocol. */
final class Requests {
    private static final int SMALL_BYTES = 128;

    private Requests() {}

    static byte[] path(String path) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        return body.toByteArray();
    }

    static byte[] pathAndFlag(String path, boolean flag) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        body.writeBoolean(flag);
        return body.toByteArray();
    }

    static byte[] pathAndNumber(String path, int number) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        body.writeInt(number);
        return body.toByteArray();
    }

    /** Returns the operation that creates a znode of the given mode. */
    static OpCode creation(CreateMode mode) {
        if (mode.hasTtl()) {
            return OpCode.CREATE_TTL;
        }
        return mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
    }

    static void create(JuteWriter body, String serverPath, Change.Create created) {
        body.writeString(serverPath);
        body.writeBuffer(created.data());
        body.writeAcls(created.acl());
        body.writeInt(created.mode().flag());
        if (created.mode().hasTtl()) {
            body.writeLong(created.ttlMillis());
        }
    }

    static byte[] setData(String path, byte @Nullable [] data, int version) {
        JuteWriter body = new JuteWriter(SMALL_BYTES + (data == null ? 0 : data.length));
        body.writeString(path);
        body.writeBuffer(data);
        body.writeInt(version);
        return body.toByteArray();
    }

    static byte[] setAcl(String path, List<Acl> acl, int version) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(path);
        body.writeAcls(acl);
        body.writeInt(version);
        return body.toByteArray();
    }

    static byte[] reconfigure(
            @Nullable String joining, @Nullable String leaving, @Nullable String members, long version) {
        JuteWriter body = new JuteWriter(SMALL_BYTES);
        body.writeString(joining);
        body.writeString(leaving);
        body.writeString(members);
        body.writeLong(version);
        return body.toByteArray();
    }

    static Data data(JuteReader body) {
        byte[] bytes = body.readBuffer();
        return new Data(bytes, body.readStat());
    }

    static Children children(JuteReader body) {
        List<String> names = body.readStrings();
        return new Children(names, body.readStat());
    }

    static AccessList accessList(JuteReader body) {
        List<Acl> entries = body.readAcls();
        return new AccessList(entries, body.readStat());
    }

    static List<Id> identities(JuteReader body) {
        int count = body.readVectorCount(8);
        List<Id> ids = new ArrayList<>(Math.max(0, count));
        for (int i = 0; i < count; i++) {
            String scheme = body.readRequiredString();
            ids.add(new Id(scheme, body.readRequiredString()));
        }
        return ids;
    }
}
