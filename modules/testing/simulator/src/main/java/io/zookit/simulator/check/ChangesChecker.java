package io.zookit.simulator.check;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks invariant I27: a change stream delivers every change that the client may read exactly once and in commit
 * order, even if it resumes on another server. If the stream reports that it missed changes, it must then deliver the
 * differences that bring the listener's copy of the tree up to date. Resuming from a zxid that this ensemble never
 * committed must always be reported as missed changes.
 */
public final class ChangesChecker implements Checker {
    /** A change to a znode, whose type is a watch event type. */
    public record Change(String type, String path, long zxid) {}

    private record Known(long czxid, long mzxid) {}

    private final ReferenceTree reference;
    private final List<Change> expected = new ArrayList<>();
    private final Map<String, List<Acl>> lists = new HashMap<>();
    /**
     * Znodes that the client was at times not allowed to read. After missed changes, the differences that the stream
     * reports for these znodes depend on timing.
     */
    private final Set<String> guarded = new HashSet<>();

    private final Map<String, Known> known = new TreeMap<>();
    private final Set<String> uncertain = new HashSet<>();
    private Id identity = Id.ANYONE;
    private int next;
    private boolean complete;
    /** Whether the stream resumed from a zxid of another history and has not yet reported missed changes. */
    private boolean foreign;
    /**
     * Whether the stream resumed from another history's zxid that was too old for the server to recognize as foreign.
     * The reported differences are then relative to a state that never existed in this ensemble.
     */
    private boolean unverifiable;

    ChangesChecker(ReferenceTree reference) {
        this.reference = reference;
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        if (isNew) {
            apply(txn.zxid(), logged.txn());
        }
    }

    private void apply(long zxid, Txn txn) {
        if (txn instanceof Txn.Create create) {
            lists.put(create.path(), create.acl());
            expect("CREATED", create.path(), zxid);
        } else if (txn instanceof Txn.SetData set && set.type() == OpCode.SET_DATA) {
            expect("DATA_CHANGED", set.path(), zxid);
        } else if (txn instanceof Txn.SetAcl set) {
            lists.put(set.path(), set.acl());
            guarded.add(set.path());
        } else if (txn instanceof Txn.Delete delete) {
            expect("DELETED", delete.path(), zxid);
        } else if (txn instanceof Txn.CloseSession close && close.paths() != null) {
            close.paths().forEach(path -> expect("DELETED", path, zxid));
        } else if (txn instanceof Txn.Multi multi && !multi.isRejected()) {
            multi.parts().forEach(part -> apply(zxid, part));
        }
    }

    private void expect(String type, String path, long zxid) {
        boolean readable = lists.getOrDefault(path, Acl.OPEN_UNSAFE).stream()
                .anyMatch(acl -> (acl.permissions() & Permissions.READ) != 0
                        && (acl.id().equals(Id.ANYONE) || acl.id().equals(identity)));
        if (readable) {
            expected.add(new Change(type, path, zxid));
        }
    }

    /** Sets the client's identity. Must be called before any change. */
    public void follows(Id client) {
        identity = client;
    }

    /** Records that the client starts with an empty copy of the tree. */
    public void begins() {
        known.clear();
        uncertain.clear();
        complete = false;
        foreign = false;
        unverifiable = false;
    }

    /**
     * Records that the client continues the stream of another process, which had received all changes up to a committed
     * zxid.
     */
    public void takesOver(long zxid) {
        begins();
        adopt(zxid);
        resumes(zxid);
    }

    /** Records that the client resumes from a zxid of another history, in which every znode had different zxids. */
    public void resumesForeign() {
        begins();
        lists.keySet().forEach(path -> known.put(path, new Known(-1, -1)));
        foreign = true;
    }

    private void adopt(long zxid) {
        known.clear();
        for (String path : lists.keySet()) {
            ReferenceTree.Znode znode = reference.at(path, zxid);
            if (znode != null) {
                known.put(path, new Known(znode.czxid(), znode.mzxid()));
            }
        }
    }

    private void checkNotForeign(Object received) {
        if (foreign) {
            throw new Violation(
                    "I27", "a stream resumed from another history's zxid reports " + received + ", not missed");
        }
    }

    /** Records that the client resumes in a new session, having received all changes up to the zxid. */
    public void resumes(long zxid) {
        next = firstAfter(zxid);
        complete = true;
    }

    /** Checks a change that the client received. */
    public void received(Change change) {
        checkNotForeign(change);
        if (complete) {
            if (next == expected.size() || !expected.get(next).equals(change)) {
                throw new Violation("I27", "a client is told of " + change + " instead of " + expectedFrom(next));
            }
            next++;
        }
        Known before = known.get(change.path());
        switch (change.type()) {
            case "CREATED" -> known.put(change.path(), new Known(change.zxid(), change.zxid()));
            case "DELETED" -> known.remove(change.path());
            case "DATA_CHANGED" ->
                known.put(change.path(), new Known(before == null ? 0 : before.czxid(), change.zxid()));
            default -> uncertain.add(change.path());
        }
    }

    /**
     * Checks the stream's report that it has missed the changes after a zxid.
     *
     * @param startsOver whether the stream treats that zxid as belonging to another history
     */
    public void missed(long afterZxid, boolean startsOver) {
        if (startsOver && !foreign) {
            throw new Violation("I27", "a stream treats the committed zxid " + Zxid.text(afterZxid) + " as foreign");
        }
        unverifiable |= foreign && !startsOver;
        foreign = false;
        if (complete && next < firstAfter(afterZxid)) {
            throw new Violation(
                    "I27",
                    "a client has missed what came after " + Zxid.text(afterZxid) + " and never heard of "
                            + expectedFrom(next));
        }
        complete = false;
    }

    /** Checks the stream's claim that the client has all changes up to the zxid. */
    public void upToDate(long zxid) {
        checkNotForeign("up to date");
        if (unverifiable) {
            adopt(zxid);
            unverifiable = false;
        }
        int first = firstAfter(zxid);
        if (complete && next < first) {
            throw new Violation(
                    "I27",
                    "a client that is up to date at " + Zxid.text(zxid) + " never heard of " + expectedFrom(next));
        }
        if (!complete) {
            compare(zxid);
            next = first;
            complete = true;
        }
    }

    private void compare(long zxid) {
        // After missed changes, a listener lists the children of these paths itself and removes the deleted znodes. Do
        // the same for the client's copy of the tree.
        known.keySet().removeIf(path -> reference.at(path, zxid) == null && isUncertain(path));
        uncertain.clear();
        Set<String> paths = new HashSet<>(lists.keySet());
        paths.removeAll(guarded);
        for (String path : paths) {
            ReferenceTree.Znode there = reference.at(path, zxid);
            Known is = known.get(path);
            boolean same = there == null
                    ? is == null
                    : is != null && is.czxid() == there.czxid() && is.mzxid() == there.mzxid();
            if (!same) {
                throw new Violation(
                        "I27",
                        "a client that was told of all differences up to " + Zxid.text(zxid) + " knows " + is + " at "
                                + path + ", where there is " + there);
            }
        }
    }

    private boolean isUncertain(String path) {
        return !path.equals(ZnodePath.ROOT)
                && (uncertain.contains(ZnodePath.parent(path)) || isUncertain(ZnodePath.parent(path)));
    }

    /** Returns whether the client has received every change. */
    public boolean isComplete() {
        return complete && next == expected.size();
    }

    private Object expectedFrom(int index) {
        return index == expected.size() ? "nothing" : expected.get(index);
    }

    private int firstAfter(long zxid) {
        int index = expected.size();
        while (index > 0 && expected.get(index - 1).zxid() > zxid) {
            index--;
        }
        return index;
    }
}
