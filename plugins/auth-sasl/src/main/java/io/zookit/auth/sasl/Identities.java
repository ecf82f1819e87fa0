package io.zookit.auth.sasl;

/**
 * Maps an authenticated Kerberos principal to the identity used in ACLs.
 *
 * @param rules the rules that map principals to user names
 * @param withoutHost whether to remove the host component
 * @param withoutRealm whether to remove the realm
 */
record Identities(NameRules rules, boolean withoutHost, boolean withoutRealm) {
    /** The identity that matches every ACL entry of this scheme, as in Apache ZooKeeper. */
    static final String SUPERUSER = "super";

    /**
     * Returns the identity of a Kerberos principal. A principal that matches no rule stays unchanged, so a user of
     * another realm is never mistaken for a local one. A principal that would map to the superuser also stays
     * unchanged.
     */
    String ofPrincipal(String principal) {
        String identity = PrincipalName.of(principal)
                .flatMap(name -> rules.user(name).map(user -> name.with(user, !withoutHost, !withoutRealm)))
                .orElse(principal);
        return identity.equals(SUPERUSER) ? principal : identity;
    }
}
