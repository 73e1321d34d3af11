package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.formats.internal.syntax.EdnPrinter;

/** Thrown if the mapping does not explain a record. Reading goes on, to collect advice. */
public final class Unmapped extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public Unmapped(String message) {
    super(message);
  }

  static Unmapped ambiguous(Meaning meaning, String one, String other) {
    String names = EdnPrinter.shown(one) + " and " + EdnPrinter.shown(other);
    String fix = FieldMapping.option(meaning, one) + " or " + FieldMapping.option(meaning, other);
    return new Unmapped("both " + names + " could be the " + meaning.word() + ": use " + fix);
  }
}
