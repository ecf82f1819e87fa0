/** Superuser support: a client that authenticates with a configured identity passes every ACL check. */
@NullMarked
package io.zookit.auth.superuser;

import org.jspecify.annotations.NullMarked;
