package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Escapes;
import io.zookit.model.Utf8;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Escapes client-supplied values, such as paths and data, for display, so that the values cannot forge lines, reorder
 * text or send commands to a terminal.
 */
public final class HistoryText {

    private HistoryText() {}

    /** Replaces control characters other than tab, line separators and invisible format characters with Unicode escapes. */
    public static String printable(String text) {
        return Escapes.matching(text, character -> character != '\t' && Escapes.isUnprintable(character));
    }

    /** Returns each entry as {@code scheme:id:cdrwa}. */
    public static List<String> acl(List<Acl> acl) {
        return acl.stream().map(entry -> printable(AclText.format(entry))).toList();
    }

    /** Returns the data as text, or {@code null} if it is not UTF-8 or contains a zero byte. */
    static @Nullable String decode(byte[] data) {
        return Utf8.decode(data).filter(text -> text.indexOf(0) < 0).orElse(null);
    }
}
