/** Authenticated encryption for any storage. */
@NullMarked
package io.zookit.storage.encrypted;

import org.jspecify.annotations.NullMarked;
