/** Sessions in an ensemble: their owners, leases and reconnects, local sessions, and connections across elections. */
@NullMarked
package io.zookit.pipeline.member.session;

import org.jspecify.annotations.NullMarked;
