/** Distributes the session secret that an ensemble generates. {@link io.zookit.session.SecretCoordinator} describes the protocol. */
@NullMarked
package io.zookit.pipeline.member.secret;

import org.jspecify.annotations.NullMarked;
