package io.zookit.tck;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The calls that a plugin's author must correct if a test fails. A check with another cause throws a {@link RuleViolation}. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Remedy {
    String value();
}
