/** The {@code ip} scheme: a client's identity is its address, and an ACL entry contains an address or a range. */
@NullMarked
package io.zookit.auth.ip;

import org.jspecify.annotations.NullMarked;
