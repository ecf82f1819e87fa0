/** Fuzz tests that send malformed input from a protocol-aware generator to every decoder and to a live server. */
package io.zookit.fuzz;
