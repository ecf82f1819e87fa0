package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.simulator.check.ReferenceTree;
import io.zookit.simulator.check.Violation;

/** Compares the responses of one client with the committed tree and its ACLs (invariants I17 and I19). */
final class ReplyChecker {

    private final World world;
    private final int number;
    private final ClientWatches watches;

    ReplyChecker(World world, int number, ClientWatches watches) {
        this.world = world;
        this.number = number;
        this.watches = watches;
    }

    /** Checks a response, and registers the watch that it confirms. */
    void check(ClientOperation operation, ClientFrame.Reply reply) {
        checkAccess(operation, reply);
        if (operation.isRead()) {
            checkRead(operation, reply);
        } else if (operation instanceof ClientOperation.SetData set && reply.error() == ErrorCode.OK) {
            Stat stat = reply.stat();
            if (set.version() != -1 && (stat == null || stat.version() != set.version() + 1)) {
                throw new Violation(
                        "I17",
                        "client " + number + " changed version " + set.version() + " of " + set.path() + " and has "
                                + stat);
            }
        } else if (operation instanceof ClientOperation.Delete delete
                && delete.version() != -1
                && reply.error() == ErrorCode.OK) {
            ReferenceTree.Znode before = world.checkers.reference().at(delete.path(), reply.zxid() - 1);
            if (before != null && before.version() != delete.version()) {
                throw new Violation(
                        "I17",
                        "client " + number + " deleted version " + delete.version() + " of " + delete.path()
                                + ", which was " + before);
            }
        }
    }

    /** Checks that the operation was correctly allowed or denied. */
    private void checkAccess(ClientOperation operation, ClientFrame.Reply reply) {
        boolean denied = reply.error() == ErrorCode.NO_AUTH;
        int permission = operation instanceof ClientOperation.Read
                ? Permissions.READ
                : operation instanceof ClientOperation.SetData
                        ? Permissions.WRITE
                        : operation instanceof ClientOperation.SetAcl ? Permissions.ADMIN : 0;
        if (permission != 0 && (denied || reply.error() == ErrorCode.OK)) {
            long zxid = permission == Permissions.READ ? reply.zxid() : reply.zxid() - 1;
            world.trace(100 + number, denied ? "denied" : "allowed", permission, zxid);
            Id identity = SimulatedAuthScheme.identity(number);
            world.checkers.dispatch(checker -> checker.decided(operation.path(), zxid, permission, identity, !denied));
        }
    }

    private void checkRead(ClientOperation operation, ClientFrame.Reply reply) {
        String path = operation.path();
        boolean hasValue = operation instanceof ClientOperation.Read;
        ReferenceTree.Znode expected = world.checkers.reference().at(path, reply.zxid());
        Stat stat = reply.stat();
        if (reply.error() == ErrorCode.NO_AUTH && expected != null) {
            return;
        }
        boolean right = expected == null
                ? reply.error() == ErrorCode.NO_NODE
                : reply.error() == ErrorCode.OK
                        && (!hasValue || expected.value().equals(reply.value()))
                        && stat != null
                        && stat.version() == expected.version()
                        && stat.mzxid() == expected.mzxid()
                        && stat.czxid() == expected.czxid()
                        && stat.ephemeralOwner() == expected.owner();
        if (!right) {
            throw new Violation(
                    "I17",
                    "client " + number + " reads " + reply.value() + " " + stat + " at " + path + " after 0x"
                            + Long.toHexString(reply.zxid()) + ", where there is " + expected);
        }
        // On a nonexistent znode, only an exists request sets a watch.
        if (!hasValue || (expected != null && ((ClientOperation.Read) operation).watch())) {
            watches.set(path, reply.zxid(), expected != null);
        }
    }
}
