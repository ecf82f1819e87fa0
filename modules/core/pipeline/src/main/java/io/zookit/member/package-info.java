/** The components that only an ensemble member has. They are called by {@link io.zookit.node.MemberPipeline}. */
@NullMarked
package io.zookit.member;

import org.jspecify.annotations.NullMarked;
