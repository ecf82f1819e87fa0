/** The {@code digest} scheme: a client sends {@code user:password}, and an ACL entry contains {@code user:hash}. */
@NullMarked
package io.zookit.auth.digest;

import org.jspecify.annotations.NullMarked;
