package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.subtree.DataDiff;
import java.util.List;

/**
 * Escapes client-supplied values, such as paths and data, for display, so that the values cannot forge lines, reorder
 * text or send commands to a terminal.
 */
public final class HistoryText {

    private HistoryText() {}

    /** Replaces control characters other than tab, line separators and invisible format characters with Unicode escapes. */
    public static String printable(String text) {
        return DataDiff.escape(text);
    }

    /** Returns each entry as {@code scheme:id:cdrwa}. */
    public static List<String> acl(List<Acl> acl) {
        return acl.stream().map(entry -> printable(AclText.format(entry))).toList();
    }
}
