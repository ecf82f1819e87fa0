package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;

/** Converts an error code into the transaction of a rejected write. */
final class Rejection {
    private Rejection() {}

    static Txn of(ErrorCode code) {
        return new Txn.Rejected(code.code());
    }
}
