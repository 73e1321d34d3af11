package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.Signatures.Role;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds reads whose input only repeats a result of two items, as in the record of a whole
 * operation. A model takes such an input for {@code [key value]}, but the pair may be the value of
 * a single object.
 */
final class EchoedPairs {
  private EchoedPairs() {}

  /**
   * Returns the assumption that the pairs have keys, unless some read names a key by itself.
   *
   * @param hasInputs whether invocations have records of their own. Otherwise even {@code [key
   *     nil]} may be a result.
   */
  static Optional<Assumption> in(History history, Signatures functions, boolean hasInputs) {
    var reads = new BitSet();
    var ofReads = history.invocations().filter(at -> functions.role(history.f(at)) == Role.READ);
    for (var each = ofReads.iterator(); each.hasNext(); ) {
      int at = each.nextInt();
      Object input = history.value(at);
      boolean isOk = history.outcome(at) == Type.OK;
      if (input instanceof List<?> pair
          && pair.size() == 2
          && (pair.get(1) != null || !hasInputs)
          && (!isOk || pair.equals(history.value(history.partner(at))))) {
        reads.set(at);
      } else if (input != null || isOk) {
        return Optional.empty();
      }
    }
    if (reads.isEmpty()) {
      return Optional.empty();
    }
    String option = FieldMapping.quoted(history.f(reads.nextSetBit(0)) + ".input=");
    return Optional.of(
        new Assumption(
            () -> {
              var single = History.builder();
              history.forEach(op -> single.add(reads.get(op.index()) ? op.withValue(null) : op));
              return Stream.of(single.build());
            },
            ("the first item of each pair is a key. If it is, name it as in --field key=value.0"
                    + " --field value=value.1; if the pair is one value, use --field %s")
                .formatted(option)));
  }
}
