/** The components that only an ensemble member has. They are called by {@link io.zookit.pipeline.MemberPipeline}. */
@NullMarked
package io.zookit.pipeline.member;

import org.jspecify.annotations.NullMarked;
