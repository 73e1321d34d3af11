package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.formats.internal.syntax.Tape;

/** Visits the fields of a record. A nested field is named by its path, such as {@code args.0}. */
@FunctionalInterface
public interface FieldVisitor {
  /** Visits the value at a position of the tape, and returns whether to visit its items too. */
  boolean visit(String path, int at);

  /** Visits the items of a map or a list, whose paths begin with a prefix. */
  static void walk(Tape tape, int collection, String prefix, FieldVisitor visitor) {
    boolean isMap = tape.kind(collection) == Tape.MAP;
    for (int at = collection + 1, i = 0; at < tape.next(collection); at = tape.next(at), i++) {
      String name = isMap ? tape.text(at++) : Integer.toString(i);
      String path = prefix.isEmpty() ? name : prefix.concat(name);
      if (visitor.visit(path, at) && tape.kind(at) >= Tape.LIST) {
        walk(tape, at, path.concat("."), visitor);
      }
    }
  }
}
