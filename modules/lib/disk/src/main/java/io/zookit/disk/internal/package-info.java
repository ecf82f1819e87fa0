/**
 * The bookkeeping that the transaction logs of the shipped storage plugins share. This package is not public API.
 */
@NullMarked
package io.zookit.disk.internal;

import org.jspecify.annotations.NullMarked;
