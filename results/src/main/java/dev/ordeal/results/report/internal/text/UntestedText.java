package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.internal.judge.UntestedGroup;
import java.util.List;

/** Lays out what a list of experiments has not tested. */
public final class UntestedText {
  static final String LABEL = "not tested:  ";

  /** The characters that surely fit into a line after the label. */
  private static final int LINE = 90;

  private UntestedText() {}

  /** Adds some groups. Unless they are wanted in full, each gets two lines. */
  public static void addTo(Screen screen, List<UntestedGroup> groups, boolean isFull) {
    for (UntestedGroup one : groups) {
      screen.lines(LABEL, isFull ? one.text() : one.text(2 * LINE));
    }
  }
}
