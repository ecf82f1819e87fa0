/** The {@code sasl} scheme, which authenticates with Kerberos (GSSAPI) or DIGEST-MD5. */
@NullMarked
package io.zookit.auth.sasl;

import org.jspecify.annotations.NullMarked;
