/** What members report to one another: addresses, plugins, data limits, digests and messages. */
@NullMarked
package io.zookit.pipeline.member.peer;

import org.jspecify.annotations.NullMarked;
