package io.zookit.memberstatus;

import java.util.Locale;
import java.util.Optional;

/** The kind of session passwords that a member's clients have. Only public ones are valid on Apache ZooKeeper. */
public enum PasswordStatus {
    /** They can be computed from the session id. */
    PUBLIC,
    /** They depend on a secret. */
    SECRET,
    /** The member issues public passwords, but some clients may not have received one yet. */
    REVERTING;

    /** How to get from {@link #SECRET} to {@link #PUBLIC}, as a sentence. */
    public static final String ROLLBACK_STEP = "To keep the sessions in a rollback to Apache ZooKeeper or Zookit 1.x,"
            + " first restart one member at a time with session.secretUse=accept.";

    /** Returns the value that a member has reported, if any. */
    public static Optional<PasswordStatus> of(MemberStatus status) {
        return Optional.ofNullable(status.service().sessionPasswords());
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
