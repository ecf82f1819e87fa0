/** The status of one server, and the four-letter commands that return it. */
@NullMarked
package io.zookit.memberstatus;

import org.jspecify.annotations.NullMarked;
