package io.zookit.health;

/**
 * When a {@link StatusCollector} reports a member at its own address instead of the given address that has led to it.
 * A given address may belong to a gateway or a load balancer, and lead to another member next time. It is replaced only
 * if the member responds at its own address, so forwarded ports keep working.
 */
public enum AddressPolicy {
    /** Always. */
    PREFER_OWN,
    /** If the given address does not respond, or has led to different members. */
    PREFER_GIVEN,
    /** Never. */
    KEEP_GIVEN
}
