/**
 * Architecture rules, each with its reason, that are checked against all compiled modules. For a new module, add its allowed dependencies to
 * {@code LayoutRulesTest}, and make this module depend on it, so that Maven builds it first. The rules about pages see only the files that git tracks.
 */
@NullMarked
package io.zookit.architecture;

import org.jspecify.annotations.NullMarked;
