package io.zookit.replication;

import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;

/**
 * The configuration of an ensemble member.
 *
 * @param zab the settings of the Zab node, including this server's id
 * @param configured the membership in the configuration
 * @param standaloneEnabled whether the ensemble must keep at least two voters
 * @param autocreate whether a server without data votes as long as no other server has data
 */
public record MemberSettings(ZabSettings zab, Membership configured, boolean standaloneEnabled, boolean autocreate) {}
