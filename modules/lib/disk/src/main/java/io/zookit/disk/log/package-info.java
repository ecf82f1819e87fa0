/**
 * The bookkeeping that the transaction logs of the shipped storage plugins share. This package is not public API. Its
 * qualified export reaches a plugin only in the same module layer, so each of these plugins bundles this module.
 */
@NullMarked
package io.zookit.disk.log;

import org.jspecify.annotations.NullMarked;
