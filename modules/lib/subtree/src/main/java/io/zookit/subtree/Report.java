package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.model.RestorePaths;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what was written, and what was left alone and why. Its memory does not depend on the number of znodes. Not thread-safe. */
public final class Report {
    private static final String MAY_REPEAT = "Numbers that clients derive from these versions may repeat.";

    /** A znode that could not be written, and the error. */
    public record Failure(ErrorCode code, String path) {}

    final ZnodeTally withoutTtl = new ZnodeTally();
    final ZnodeTally withoutData = new ZnodeTally();
    final ZnodeTally withoutVersion = new ZnodeTally();
    final ZnodeTally withoutMargin = new ZnodeTally();
    final ZnodeTally reserved = new ZnodeTally();

    private final Map<Action, ZnodeTally> tallies = new EnumMap<>(Action.class);
    private final BiConsumer<Action, String> listener;
    private @Nullable Failure firstFailure;
    private long missing;

    /** Creates a report without a listener. */
    public Report() {
        this((action, path) -> {});
    }

    /** @param listener receives the action for every path */
    public Report(BiConsumer<Action, String> listener) {
        this.listener = listener;
    }

    void add(Action action, String path) {
        add(action, path, ErrorCode.OK);
    }

    void add(Action action, String path, ErrorCode error) {
        tally(action).add(action == Action.REJECTED ? path + " (" + error + ")" : path);
        if (firstFailure == null && error != ErrorCode.OK) {
            firstFailure = new Failure(error, path);
        }
        listener.accept(action, path);
    }

    void addMissing() {
        missing++;
    }

    private ZnodeTally tally(Action action) {
        return tallies.computeIfAbsent(action, each -> new ZnodeTally());
    }

    public long count(Action action) {
        return tally(action).count();
    }

    /** Returns the number of znodes with any action. */
    public long total() {
        return tallies.values().stream().mapToLong(ZnodeTally::count).sum();
    }

    /** Returns the number of znodes that were created, updated or deleted. */
    public long changes() {
        return count(Action.CREATE) + count(Action.UPDATE) + count(Action.DELETE);
    }

    /** Returns the number of znodes that did not exist, including those that could not be created. */
    public long missing() {
        return missing;
    }

    public Optional<Failure> firstFailure() {
        return Optional.ofNullable(firstFailure);
    }

    /**
     * Returns the reasons why the tree differs from the source. The result is complete if there are none.
     *
     * @param overwriteAdvice sentences that explain how to replace existing znodes
     */
    public List<String> notes(String overwriteAdvice) {
        return Stream.of(
                        tally(Action.DENIED)
                                .messages(
                                        "cannot be read or written: permission denied",
                                        "cannot be read or written: permission denied",
                                        "Use the superuser's credentials."),
                        tally(Action.REJECTED)
                                .messages(
                                        "was rejected by the server",
                                        "were rejected by the server",
                                        "Check its quotas and its authentication schemes."),
                        tally(Action.DIFFERENT)
                                .messages(
                                        "exists again with other data or ACLs, or as an ephemeral znode, and was left alone",
                                        "exist again with other data or ACLs, or as ephemeral znodes, and were left alone",
                                        overwriteAdvice),
                        tally(Action.CONFLICT)
                                .messages(
                                        "was changed by other clients at the same time",
                                        "were changed by other clients at the same time",
                                        "They were left alone."),
                        tally(Action.SKIP)
                                .messages(
                                        "is below a znode that is missing or ephemeral",
                                        "are below a znode that is missing or ephemeral",
                                        "Try again when the parent can be created."),
                        withoutData.messages(
                                "was left without its data", "were left without their data", overwriteAdvice),
                        withoutTtl.messages(
                                "with a TTL is restored as a persistent znode",
                                "with a TTL are restored as persistent znodes",
                                "To keep TTLs, set extendedTypesEnabled=true on the servers."),
                        reserved.messages(
                                "was skipped", "were skipped", "Paths below " + RestorePaths.ROOT + " are reserved."))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the reasons why data versions may repeat. */
    public List<String> versionWarnings() {
        List<String> warnings = new ArrayList<>(withoutVersion.messages(
                "did not get the backup's data version",
                "did not get the backup's data version",
                "Raising a version requires Zookit servers that support it, and WRITE and ADMIN permission. "
                        + MAY_REPEAT));
        warnings.addAll(withoutMargin.messages(
                "has a data version too high to add the margin",
                "have a data version too high to add the margin",
                MAY_REPEAT));
        return warnings;
    }
}
