package dev.ordeal.testing;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Passes damaged versions of well-formed texts to a parser, which may only reject them. */
public final class TextFuzzer {
  private static final List<String> PIECES =
      List.of(
          ("[ ] { } ( ) # #_ #{ \" ' \\ \\u : , ; ! = - . 0 -1 1e999 0.5s nil null 2147483648"
                  + " 9223372036854775807 -9223372036854775808 99999999999999999999 \n \r \t"
                  + " \u001b[ \u0000 \u00a0 \ud83d \u00e9 invoke info nemesis")
              .split(" "));

  /** Long enough to overflow the stack of a recursion, or to stall a quadratic scan. */
  private static final int LONG_RUN = 50_000;

  private TextFuzzer() {}

  /**
   * Runs one case per seed.
   *
   * @param samples returns a well-formed text for a seed
   * @param rejection the only exception that the parser may throw
   * @return the number of texts that were rejected
   */
  public static int run(
      long seeds,
      LongFunction<String> samples,
      Consumer<String> parser,
      Class<? extends RuntimeException> rejection) {
    int rejected = 0;
    for (long seed = 0; seed < seeds; seed++) {
      var random = new SplittableRandom(seed);
      var text = new StringBuilder(samples.apply(seed));
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        damage(text, random);
      }
      try {
        parser.accept(text.toString());
      } catch (RuntimeException | StackOverflowError e) {
        if (!rejection.isInstance(e) || e instanceof NumberFormatException) {
          text.setLength(Math.min(text.length(), 2_000));
          throw new AssertionError("seed " + seed + ": " + e + " for\n" + text, e);
        }
        rejected++;
      }
    }
    return rejected;
  }

  private static void damage(StringBuilder text, SplittableRandom random) {
    int from = random.nextInt(text.length() + 1);
    int to = Math.min(text.length(), from + random.nextInt(1 + random.nextInt(20)));
    String piece = PIECES.get(random.nextInt(PIECES.size()));
    int choice = random.nextInt(100);
    if (choice == 0) {
      text.insert(from, (random.nextBoolean() ? piece : text.substring(from, to)).repeat(LONG_RUN));
    } else if (choice < 5) {
      text.setLength(from);
    } else if (choice < 25) {
      text.insert(random.nextInt(text.length() + 1), text.substring(from, to));
    } else {
      text.replace(from, to, choice < 50 ? "" : piece);
    }
  }
}
