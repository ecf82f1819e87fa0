/** Makes a pipeline the member of an ensemble. Start reading at {@link io.zookit.member.MemberPipeline}. */
@NullMarked
package io.zookit.member;

import org.jspecify.annotations.NullMarked;
