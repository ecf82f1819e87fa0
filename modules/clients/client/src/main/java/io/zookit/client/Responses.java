package io.zookit.client;

import io.zookit.model.Acl;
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
