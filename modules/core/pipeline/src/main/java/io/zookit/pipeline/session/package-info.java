/** Opens, resumes and expires sessions. The module {@code session} defines their states. */
@NullMarked
package io.zookit.pipeline.session;

import org.jspecify.annotations.NullMarked;
