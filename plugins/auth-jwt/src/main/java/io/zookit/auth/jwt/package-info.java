/** Authentication with JSON Web Tokens. */
@NullMarked
package io.zookit.auth.jwt;

import org.jspecify.annotations.NullMarked;
