package io.zookit.simulator.mutant;

import java.util.List;
import java.util.Map;

/** The source edits of the mutants that only the seeds with recipes can find. */
public final class RecipeMutants {
    private static final Map<Mutant, List<Edit>> EDITS = Map.of(
            Mutant.LEASE_COUNTED_FROM_RECEIPT,
            List.of(new Edit(
                    "client",
                    "SessionTimers",
                    "void received(long now) {",
                    "void received(long now) { acknowledged(now);")),
            Mutant.LOCK_CERTAIN_AFTER_CLOSE,
            List.of(edit("WaitQueueEntry", "client.isSessionCertain() && !closed", "client.isSessionCertain()")),
            Mutant.LOCK_HIDDEN_FROM_OTHER_LIBRARIES,
            List.of(edit("Lock", "List.of(curatorMutex, kazoo, curatorReadWrite)", "List.of(\"\")")),
            Mutant.READER_IGNORES_FOREIGN_WRITERS,
            List.of(edit("Lock", "!READER.matcher(name).find()", "name.startsWith(\"write-\")")),
            Mutant.TOKEN_DOES_NOT_INCREASE,
            List.of(edit("WaitQueueEntry", ".czxid()", ".version()")),
            Mutant.PUT_TAKES_ANY_EXISTING_ZNODE_FOR_ITS_OWN,
            List.of(edit(
                    "WorkQueue",
                    "isAt(failure, ErrorCode.NODE_EXISTS, marker)",
                    "failure.code() == ErrorCode.NODE_EXISTS")),
            Mutant.DONE_AFTER_CLOSE_DELETES_ANOTHER_CLAIM,
            List.of(
                    edit("Claim", "marker = path + \"-\"", "marker = \"/recipes/claim-\""),
                    edit("Claim", "delete(marker, path, item)", "delete(path, item)"),
                    edit("Claim", "|| failure.path().equals(marker)", "|| failure.path().equals(path)"),
                    edit("WorkQueue", "unresolved != null || !ended.get()", "claim != null")),
            Mutant.RETRIES_WITHOUT_LIMIT,
            List.of(edit("RetryLimit", "++attempts < ATTEMPTS_MAX", "++attempts > 0")),
            Mutant.LISTENER_CALLED_DURING_ITS_FIRST_CALL,
            List.of(edit("ListenerCalls", "boolean busy = true;", "boolean busy = false;")),
            Mutant.PUBLISH_TAKES_AN_EQUAL_WRITE_FOR_ITS_OWN,
            List.of(edit("Configuration", " && Arrays.equals(change.apply(now.bytes()), wanted)", "")));

    private RecipeMutants() {}

    /** Returns whether a mutant is one of these. */
    public static boolean has(Mutant mutant) {
        return EDITS.containsKey(mutant);
    }

    static Map<Mutant, List<Edit>> edits() {
        return EDITS;
    }

    private static Edit edit(String type, String from, String to) {
        return new Edit("recipes", type, from, to);
    }
}
