package io.zookit.shell;

import io.zookit.json.JsonWriter;
import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Stat;
import io.zookit.model.Utf8;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats values as single-line JSON. */
final class Json {
    private Json() {}

    /** @param value a map with string keys, a list, a string, a number, a boolean or {@code null} */
    static String text(@Nullable Object value) {
        return JsonWriter.text(value, JsonWriter.Style.COMPACT);
    }

    /** Returns the fields of a stat, with zxids and session ids in hexadecimal. */
    static Map<String, @Nullable Object> stat(Stat stat) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("czxid", "0x" + Long.toHexString(stat.czxid()));
        fields.put("mzxid", "0x" + Long.toHexString(stat.mzxid()));
        fields.put("pzxid", "0x" + Long.toHexString(stat.pzxid()));
        fields.put("ctime", stat.ctime());
        fields.put("mtime", stat.mtime());
        fields.put("version", stat.version());
        fields.put("cversion", stat.cversion());
        fields.put("aversion", stat.aversion());
        fields.put("ephemeralOwner", "0x" + Long.toHexString(stat.ephemeralOwner()));
        fields.put("dataLength", stat.dataLength());
        fields.put("numChildren", stat.numChildren());
        return fields;
    }

    /** Returns the data as a text field if it is valid UTF-8, otherwise as a Base64 field. */
    static Map<String, @Nullable Object> data(byte @Nullable [] bytes) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        String readable = bytes == null ? null : Utf8.decode(bytes).orElse(null);
        if (bytes == null || readable != null) {
            fields.put("data", readable);
        } else {
            fields.put("dataBase64", Base64.getEncoder().encodeToString(bytes));
        }
        return fields;
    }

    static List<Map<String, String>> accessList(List<Acl> entries) {
        return entries.stream().map(Json::entry).toList();
    }

    private static Map<String, String> entry(Acl entry) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("scheme", entry.id().scheme());
        fields.put("id", entry.id().id());
        fields.put("permissions", AclText.letters(entry.permissions()));
        return fields;
    }
}
