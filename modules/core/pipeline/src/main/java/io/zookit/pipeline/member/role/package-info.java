/** Role transitions, read-only mode and state reloads. */
@NullMarked
package io.zookit.pipeline.member.role;

import org.jspecify.annotations.NullMarked;
