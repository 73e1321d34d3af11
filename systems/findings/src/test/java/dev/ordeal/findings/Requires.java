package dev.ordeal.findings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a trial that needs an installed program. If the program is missing, the trial is skipped.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(Programs.class)
@interface Requires {
  /** The program's file name. */
  String program();

  /** The Debian package that provides the program. */
  String debian() default "";

  /** The conda-forge package that provides the program, if Debian has none. */
  String conda() default "";
}
