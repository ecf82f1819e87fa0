/** Authorization by the rules in a file. */
@NullMarked
package io.zookit.authorization.file;

import org.jspecify.annotations.NullMarked;
