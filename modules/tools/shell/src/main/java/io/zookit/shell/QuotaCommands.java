package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.tree.QuotaValues;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The commands for quotas on the znode count and bytes of a subtree. The subtree's path is mirrored below
 * {@link ZnodePath#QUOTA}, where one child znode stores the limits and another stores the usage.
 */
final class QuotaCommands {
    private static final Set<String> OPTIONS = Set.of("n", "b", "N", "B");

    private QuotaCommands() {}

    static List<Command> all() {
        return List.of(
                new Command("setquota", "-n|-b|-N|-B val path", Set.of(), OPTIONS, 1, QuotaCommands::set),
                new Command("listquota", "path", Set.of(), Set.of(), 1, QuotaCommands::list),
                new Command("delquota", "[-n|-b|-N|-B] path", OPTIONS, Set.of(), 1, QuotaCommands::delete));
    }

    private static void set(Shell shell, Arguments arguments) {
        String path = arguments.path();
        if (path.startsWith(ZnodePath.QUOTA)) {
            shell.err().println("cannot set a quota under the path: " + ZnodePath.QUOTA);
            return;
        }
        if (arguments.values().isEmpty()) {
            throw CommandException.failed("setquota -n|-b|-N|-B val path");
        }
        if (isTooSmall(arguments, "n", 1) || isTooSmall(arguments, "N", 1)) {
            shell.err().println("the num quota must be greater than zero");
            return;
        }
        if (isTooSmall(arguments, "b", 0) || isTooSmall(arguments, "B", 0)) {
            shell.err().println("the bytes quota must be greater than or equal to zero");
            return;
        }
        if (!exists(shell, path)) {
            throw CommandException.failed(path + " does not exist.");
        }
        String quota = quotaPath(path);
        checkNoNestedQuota(shell, path);
        String limits = ZnodePath.child(quota, QuotaValues.LIMITS);
        QuotaValues existing = readValues(shell, limits);
        QuotaValues updated = withOptions(
                existing == null ? QuotaValues.of(QuotaValues.NONE, QuotaValues.NONE) : existing, arguments);
        if (existing == null) {
            for (int end = quota.indexOf('/', ZnodePath.QUOTA.length() + 1);
                    end > 0;
                    end = quota.indexOf('/', end + 1)) {
                create(shell, quota.substring(0, end), null);
            }
            create(shell, quota, null);
            create(shell, limits, updated);
            create(shell, ZnodePath.child(quota, QuotaValues.USED), QuotaValues.of(0, 0));
        } else {
            Client.await(shell.client().set(limits, bytes(updated), Client.ANY_VERSION));
        }
        warnIfBelowUsage(shell, updated, readValues(shell, ZnodePath.child(quota, QuotaValues.USED)));
    }

    /** Returns the path under which a znode's quota is stored. The root cannot have a quota. */
    private static String quotaPath(String path) {
        String quota = ZnodePath.QUOTA + path;
        String problem = ErrorMessages.problem(quota);
        if (problem != null) {
            throw CommandException.failed(problem);
        }
        return quota;
    }

    private static boolean isTooSmall(Arguments arguments, String option, long minimum) {
        return arguments.longNumber(option, minimum) < minimum;
    }

    /** Applies the limits given as options. Both hard limits are always written, as by Apache ZooKeeper's CLI. */
    private static QuotaValues withOptions(QuotaValues values, Arguments arguments) {
        return values.withLimits(
                arguments.longNumber("n", values.count()),
                arguments.longNumber("b", values.bytes()),
                arguments.longNumber("N", values.countHardLimit()),
                arguments.longNumber("B", values.byteHardLimit()));
    }

    /** Rejects nested quotas: no ancestor or descendant may have one, because a znode counts toward only one quota. */
    private static void checkNoNestedQuota(Shell shell, String path) {
        Deque<String> pending = new ArrayDeque<>(List.of(path));
        while (!pending.isEmpty()) {
            String current = pending.pop();
            for (String name : children(shell, ZnodePath.QUOTA + current)) {
                if (!name.equals(QuotaValues.LIMITS)) {
                    pending.push(ZnodePath.child(current, name));
                } else if (!current.equals(path)) {
                    throw CommandException.failed(path + " has a child " + current + " which has a quota");
                }
            }
        }
        for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
            String parent = path.substring(0, end);
            if (children(shell, ZnodePath.QUOTA + parent).contains(QuotaValues.LIMITS)) {
                throw CommandException.failed(path + " has a parent " + parent + " which has a quota");
            }
        }
    }

    private static void warnIfBelowUsage(Shell shell, QuotaValues updated, @Nullable QuotaValues used) {
        if (used == null) {
            return;
        }
        if (isExceeded(updated.count(), used.count()) || isExceeded(updated.countHardLimit(), used.count())) {
            shell.out()
                    .println("[Warning]: the count quota you create is less than the existing count:" + used.count());
        }
        if (isExceeded(updated.bytes(), used.bytes()) || isExceeded(updated.byteHardLimit(), used.bytes())) {
            shell.out()
                    .println("[Warning]: the bytes quota you create is less than the existing bytes:" + used.bytes());
        }
    }

    private static boolean isExceeded(long limit, long used) {
        return limit > QuotaValues.NONE && limit < used;
    }

    private static void list(Shell shell, Arguments arguments) {
        String path = arguments.path();
        String quota = quotaPath(path);
        shell.err().println("absolute path is " + ZnodePath.child(quota, QuotaValues.LIMITS));
        QuotaValues limits = readValues(shell, ZnodePath.child(quota, QuotaValues.LIMITS));
        QuotaValues used = readValues(shell, ZnodePath.child(quota, QuotaValues.USED));
        if (limits == null || used == null) {
            shell.err().println("quota for " + path + " does not exist.");
            return;
        }
        shell.out().println("Output quota for " + path + " " + limits.text());
        shell.out().println("Output stat for " + path + " " + used.text());
    }

    private static void delete(Shell shell, Arguments arguments) {
        String quota = quotaPath(arguments.path());
        String limits = ZnodePath.child(quota, QuotaValues.LIMITS);
        QuotaValues existing = readValues(shell, limits);
        if (existing == null) {
            shell.out().println("Quota does not exist for " + arguments.path());
        } else if (arguments.flags().isEmpty()) {
            remove(shell, limits);
            remove(shell, ZnodePath.child(quota, QuotaValues.USED));
            for (String current = quota;
                    !current.equals(ZnodePath.QUOTA) && children(shell, current).isEmpty();
                    current = ZnodePath.parent(current)) {
                remove(shell, current);
            }
        } else {
            QuotaValues rest = existing.withLimits(
                    arguments.has("n") ? QuotaValues.NONE : existing.count(),
                    arguments.has("b") ? QuotaValues.NONE : existing.bytes(),
                    arguments.has("N") ? QuotaValues.NONE : existing.countHardLimit(),
                    arguments.has("B") ? QuotaValues.NONE : existing.byteHardLimit());
            Client.await(shell.client().set(limits, bytes(rest), Client.ANY_VERSION));
        }
    }

    private static byte[] bytes(QuotaValues values) {
        return values.text().getBytes(StandardCharsets.UTF_8);
    }

    private static boolean exists(Shell shell, String path) {
        try {
            Client.await(shell.client().stat(path, null));
            return true;
        } catch (ClientException failure) {
            expect(ErrorCode.NO_NODE, failure);
            return false;
        }
    }

    /** Returns the children of a znode, or an empty list if it does not exist. */
    private static List<String> children(Shell shell, String path) {
        try {
            return Client.await(shell.client().children(path, null)).names();
        } catch (ClientException failure) {
            expect(ErrorCode.NO_NODE, failure);
            return List.of();
        }
    }

    private static @Nullable QuotaValues readValues(Shell shell, String path) {
        byte[] data;
        try {
            data = Client.await(shell.client().get(path, null)).bytes();
        } catch (ClientException failure) {
            expect(ErrorCode.NO_NODE, failure);
            return null;
        }
        return QuotaValues.parse(data == null ? "" : new String(data, StandardCharsets.UTF_8));
    }

    private static void create(Shell shell, String path, @Nullable QuotaValues values) {
        byte[] data = values == null ? null : bytes(values);
        try {
            Client.await(shell.client().create(path, data, CreateMode.PERSISTENT, inheritedAcl(shell), 0));
        } catch (ClientException failure) {
            expect(ErrorCode.NODE_EXISTS, failure);
        }
    }

    /** Returns the ACL of the quota directory. With an open ACL, the clients that a quota limits could change or delete it. */
    private static List<Acl> inheritedAcl(Shell shell) {
        return Client.await(shell.client().accessList(ZnodePath.QUOTA)).entries().stream()
                // Without the admin permission, password hashes are masked. The creator's identities take their place.
                .map(entry -> SavedZnode.isMasked(entry) ? new Acl(entry.permissions(), new Id("auth", "")) : entry)
                .toList();
    }

    private static void remove(Shell shell, String path) {
        try {
            Client.await(shell.client().delete(path, Client.ANY_VERSION));
        } catch (ClientException failure) {
            expect(ErrorCode.NO_NODE, failure);
        }
    }

    /** Rethrows a failure unless it has the expected code, which a concurrent client may cause. */
    private static void expect(ErrorCode code, ClientException failure) {
        if (failure.code() != code) {
            throw failure;
        }
    }
}
