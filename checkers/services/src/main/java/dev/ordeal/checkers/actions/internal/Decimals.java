package dev.ordeal.checkers.actions.internal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** Compares decimal numbers that different programs have printed. */
public final class Decimals {
  /** The digits with which C and C++ programs print a double, so that it can be read back. */
  private static final MathContext DOUBLE_DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);

  private Decimals() {}

  /**
   * Returns a number without trailing zeros. The 17 digits of a double, such as {@code
   * 0.10000000000000001}, become its short form. All other digits are kept.
   */
  public static BigDecimal canonical(BigDecimal number) {
    double nearest = number.doubleValue();
    boolean isDouble =
        number.scale() > 0
            && number.precision() == DOUBLE_DIGITS.getPrecision()
            && number.stripTrailingZeros().scale() > 0
            && new BigDecimal(nearest).round(DOUBLE_DIGITS).compareTo(number) == 0;
    return (isDouble ? BigDecimal.valueOf(nearest) : number).stripTrailingZeros();
  }
}
