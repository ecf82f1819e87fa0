package io.zookit.tck;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The calls that a plugin's author must correct if a test fails. On a contract, it applies to the tests without their own. */
@Retention(RetentionPolicy.RUNTIME)
@interface Remedy {
    String value();
}
