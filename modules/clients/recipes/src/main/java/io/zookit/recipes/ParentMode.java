package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether a parent with an explicit ACL may be a container. The server removes an empty container, and a participant without an ACL then
 * creates it again with the ACL of the znode above it. The parent is therefore a container only if that inherited ACL grants nothing that the
 * explicit one does not. Otherwise it is persistent, and keeps its ACL.
 */
final class ParentMode {
    private ParentMode() {}

    /** Returns the mode for a new child of a znode, if that child gets the {@code chosen} ACL. */
    static CreateMode below(String path, List<Acl> chosen, Client client, Requests requests) {
        try {
            List<Acl> inherited = requests.retry(() -> client.accessList(path)).entries();
            return covers(resolved(chosen, () -> requests.retry(client::identities)), inherited)
                    ? CreateMode.CONTAINER
                    : CreateMode.PERSISTENT;
        } catch (ClientException failure) {
            if (!List.of(ErrorCode.NO_AUTH, ErrorCode.NO_NODE, ErrorCode.UNIMPLEMENTED)
                    .contains(failure.code())) {
                throw failure;
            }
            return CreateMode.PERSISTENT;
        }
    }

    /** Replaces the scheme {@code auth} with the identities that it stands for. */
    private static List<Acl> resolved(List<Acl> acl, Supplier<List<Id>> identities) {
        return acl.stream()
                .flatMap(entry -> entry.id().scheme().equals("auth")
                        ? identities.get().stream()
                                .filter(id -> !id.scheme().equals("ip"))
                                .map(id -> new Acl(entry.permissions(), id))
                        : Stream.of(entry))
                .toList();
    }

    /** Returns whether an ACL grants everything that another one grants. */
    private static boolean covers(List<Acl> acl, List<Acl> other) {
        return !other.isEmpty()
                && other.stream()
                        .allMatch(needed -> acl.stream()
                                .anyMatch(entry -> (needed.permissions() & ~entry.permissions()) == 0
                                        && (entry.id().equals(Id.ANYONE)
                                                || user(entry.id()).equals(user(needed.id())))));
    }

    /** Omits the hash of a digest, which the server may hide. */
    private static Id user(Id id) {
        return id.scheme().equals("digest") ? new Id("digest", id.id().split(":", -1)[0]) : id;
    }
}
