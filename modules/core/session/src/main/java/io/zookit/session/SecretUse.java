package io.zookit.session;

/** The session passwords that a member's configuration selects. Members exchange these names. */
public enum SecretUse {
    /** The default: the secret that the ensemble generates. */
    GENERATED,
    /** Accepts every kind of password, and issues public ones once no member refuses them. A secret file is optional. */
    ACCEPT,
    /** Issues the passwords of the secret file, and also accepts public ones. */
    ISSUE,
    /** Issues the passwords of the secret file, and refuses public ones. */
    REQUIRE
}
