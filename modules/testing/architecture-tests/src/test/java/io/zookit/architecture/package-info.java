/** Architecture rules, each with its reason, that are checked against all compiled modules. */
@NullMarked
package io.zookit.architecture;

import org.jspecify.annotations.NullMarked;
