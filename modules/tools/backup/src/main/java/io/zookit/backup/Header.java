package io.zookit.backup;

import io.zookit.model.Acl;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;

/** The uncompressed header of a backup file. */
record Header(long zxid, long timeMillis, String source, String top, AncestorAcls ancestors) {

    byte[] toBytes() {
        JuteWriter writer = new JuteWriter(128);
        writer.writeLong(zxid);
        writer.writeLong(timeMillis);
        writer.writeString(source);
        writer.writeString(top);
        if (!ancestors.acls().isEmpty()) {
            writer.writeString(ancestors.top());
            ancestors.acls().forEach(writer::writeAcls);
        }
        byte[] bytes = writer.toByteArray();
        if (bytes.length > BackupFormat.METADATA_BYTES_MAX) {
            throw new BackupException("The ACLs above " + top + " are too large. Back up one of its ancestors.");
        }
        return bytes;
    }

    static Header of(byte[] bytes) {
        JuteReader reader = JuteReader.of(bytes);
        return new Header(
                reader.readLong(),
                reader.readLong(),
                reader.readRequiredString(),
                reader.readRequiredString(),
                reader.remaining() == 0 ? AncestorAcls.NONE : readAncestors(reader));
    }

    private static AncestorAcls readAncestors(JuteReader reader) {
        String top = reader.readRequiredString();
        List<List<Acl>> acls = new ArrayList<>();
        while (reader.remaining() > 0) {
            acls.add(reader.readAcls());
        }
        return new AncestorAcls(top, acls);
    }
}
