package io.zookit.fuzz;

import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.TxnCodec;
import java.util.ArrayList;
import java.util.List;

/** Transactions of all kinds, with contents from {@link RandomValues}. */
final class Transactions {
    private static final int KINDS = 9;

    private final RandomValues random;

    Transactions(RandomValues random) {
        this.random = random;
    }

    /** Writes a transaction, with or without a digest. */
    void write(JuteWriter output) {
        TxnHeader header = new TxnHeader(random.anyLong(), random.anyInt(), random.anyLong(), random.anyLong());
        TxnCodec.write(output, header, txn(KINDS), random.oneIn(2) ? random.anyLong() : null);
    }

    private Txn txn(int kinds) {
        return switch (random.below(kinds)) {
            case 0 -> new Txn.Delete(random.of(OpCode.DELETE, OpCode.DELETE_CONTAINER), random.path());
            case 1 -> new Txn.SetData(OpCode.SET_DATA, random.path(), random.anyBytes(), random.anyInt());
            case 2 -> new Txn.SetAcl(random.path(), random.acls(), random.anyInt());
            case 3 -> new Txn.Check(random.path(), random.anyInt());
            case 4 -> new Txn.Rejected(random.anyInt());
            case 5 -> create();
            case 6 -> new Txn.CreateSession(random.anyInt());
            case 7 ->
                new Txn.CloseSession(
                        random.paths().stream().filter(path -> !path.isEmpty()).toList());
            default -> multi();
        };
    }

    private Txn create() {
        OpCode type = random.of(OpCode.CREATE, OpCode.CREATE2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL);
        boolean plain = type == OpCode.CREATE || type == OpCode.CREATE2;
        return new Txn.Create(
                type,
                random.path(),
                random.anyBytes(),
                random.acls(),
                plain && random.oneIn(2),
                type == OpCode.CREATE_TTL ? random.anyLong() : 0,
                random.anyInt());
    }

    private Txn multi() {
        List<Txn> parts = new ArrayList<>();
        for (int count = random.below(5); count > 0; count--) {
            parts.add(txn(KINDS - 1));
        }
        return new Txn.Multi(parts);
    }
}
