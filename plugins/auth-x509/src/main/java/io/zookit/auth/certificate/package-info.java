/** The {@code x509} scheme: a client's identity comes from the certificate of its TLS connection. */
@NullMarked
package io.zookit.auth.certificate;

import org.jspecify.annotations.NullMarked;
