package io.zookit.recipes;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives the ACL of a new znode from that of its parent, for callers that specify none. */
final class InheritedAcl {
    private static final int PARTICIPANT = Permissions.READ | Permissions.CREATE;

    /** The purpose of a znode, with the permissions that the recipe's participants need on it. */
    enum Use {
        /** An ephemeral znode without data. Other clients only watch it. */
        MARKER(0, 0),
        DATA(0, 0),
        /** A queue item. Whoever may remove it must be able to create a claim below it. */
        ITEM(Permissions.READ | Permissions.DELETE, Permissions.CREATE),
        /** The parent of a recipe's znodes. Without DELETE, nobody could release a lock. */
        PARENT(PARTICIPANT, Permissions.DELETE),
        /** A counter or a barrier, whose data the participants set. */
        STATE(PARTICIPANT, Permissions.DELETE | Permissions.WRITE);

        private final int required;
        private final int added;

        /** An entry of the parent's ACL that has all required permissions gets the added ones on the child. */
        Use(int required, int added) {
            this.required = required;
            this.added = added;
        }
    }

    private InheritedAcl() {}

    /**
     * Returns the ACL for a child.
     *
     * @param visible the parent's ACL as the server shows it
     * @throws IllegalStateException if too little of it is visible
     */
    static List<Acl> of(String parent, List<Acl> visible, Use use) {
        List<Acl> acl = withoutHiddenDigests(visible, use);
        if (acl == null && use == Use.MARKER) {
            return Acl.READ_UNSAFE;
        }
        if (acl == null && isOpenEnough(visible, use)) {
            acl = visible.stream().filter(entry -> !isHidden(entry)).toList();
        }
        if (acl == null) {
            throw new IllegalStateException("The ACL of " + parent + " cannot be copied, because the server hides"
                    + " its digests from clients without ADMIN permission. Pass an ACL to the recipe.");
        }
        return acl.isEmpty()
                ? Acl.OPEN_UNSAFE
                : acl.stream()
                        .map(entry -> grants(entry, use.required)
                                ? new Acl(entry.permissions() | use.added, entry.id())
                                : entry)
                        .toList();
    }

    /**
     * Handles digest entries whose hash is hidden. Those of administrators are omitted, provided that the other users can
     * do without them. A single other one that must be the caller's own is replaced with {@code auth}. Returns {@code null}
     * if the hidden entries can be neither omitted nor replaced.
     */
    private static @Nullable List<Acl> withoutHiddenDigests(List<Acl> acl, Use use) {
        if (acl.stream().noneMatch(InheritedAcl::isHidden)) {
            return acl;
        }
        List<Acl> users = acl.stream()
                .filter(entry -> !isHidden(entry) || !grants(entry, Permissions.ADMIN))
                .toList();
        boolean omitsAdministrators = users.size() < acl.size();
        boolean usersSuffice =
                use != Use.MARKER && users.stream().anyMatch(entry -> grants(entry, PARTICIPANT | Permissions.DELETE));
        if (omitsAdministrators && !usersSuffice) {
            return null;
        }
        List<Acl> hidden = users.stream().filter(InheritedAcl::isHidden).toList();
        List<Acl> creators = users.stream()
                .filter(entry -> grants(entry, Permissions.CREATE))
                .toList();
        // The caller creates children, so the only entry that may do so must be its own.
        boolean hiddenIsCaller = hidden.size() == 1 && hidden.equals(creators);
        if (!hidden.isEmpty() && !hiddenIsCaller) {
            return null;
        }
        return users.stream()
                .map(entry -> isHidden(entry) ? new Acl(entry.permissions(), new Id("auth", "")) : entry)
                .toList();
    }

    /** Returns whether everyone has the permissions that the recipe needs, so that omitting a user locks nobody out. */
    private static boolean isOpenEnough(List<Acl> acl, Use use) {
        return acl.stream()
                .anyMatch(entry -> entry.id().equals(Id.ANYONE) && grants(entry, use.required | Permissions.READ));
    }

    private static boolean isHidden(Acl entry) {
        return entry.id().scheme().equals("digest") && entry.id().id().endsWith(":x");
    }

    private static boolean grants(Acl entry, int permissions) {
        return (entry.permissions() & permissions) == permissions;
    }
}
