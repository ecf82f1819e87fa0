/**
 * Session expiry in time buckets. Sessions that expire at about the same time share a bucket, and an expiry check
 * visits only the buckets whose deadline has passed.
 *
 * <p>{@code BucketExpiryProvider} is the plugin's entry point. {@code BucketExpiry} rounds deadlines up, moves sessions
 * between buckets and empties the buckets that are due.
 */
@NullMarked
package io.zookit.session.buckets;

import org.jspecify.annotations.NullMarked;
