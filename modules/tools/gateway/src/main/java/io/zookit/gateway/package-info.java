/** The session gateway process. Unless a class states otherwise, only the event loop uses it. */
@NullMarked
package io.zookit.gateway;

import org.jspecify.annotations.NullMarked;
