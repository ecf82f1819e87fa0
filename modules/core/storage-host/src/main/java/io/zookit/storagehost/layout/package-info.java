/**
 * Where the storages have their files in a server's directories. No other package of the server knows those names, or the markers beside them.
 * {@link io.zookit.storagehost.layout.DirectoryScanner} turns the directories into values, and
 * {@link io.zookit.storagehost.layout.DirectoryMoves} sets files aside. This is not left to the plugins, because a server must recognize data
 * whose plugin is missing.
 */
@NullMarked
package io.zookit.storagehost.layout;

import org.jspecify.annotations.NullMarked;
