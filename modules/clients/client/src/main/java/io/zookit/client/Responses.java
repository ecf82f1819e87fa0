package io.zookit.client;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.List;

/** Decodes response bodies of the client protocol. */
final class Responses {
    private Responses() {}

    static Data data(JuteReader body) {
        byte[] bytes = body.readBuffer();
        return new Data(bytes, body.readStat());
    }

    static Children children(JuteReader body) {
        List<String> names = body.readStrings();
        return new Children(names, body.readStat());
    }

    /** A server without pages ignores the cursor, and sends all children and no cursor of its own. */
    static ChildPage childPage(JuteReader body, String path, String cursor) {
        Children children = children(body);
        if (body.remaining() == 0 && !cursor.isEmpty()) {
            throw new ClientException(
                    ErrorCode.BAD_ARGUMENTS, path, false, "This server cannot continue the listing of " + path);
        }
        return new ChildPage(children.names(), children.stat(), body.remaining() == 0 ? "" : body.readRequiredString());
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
