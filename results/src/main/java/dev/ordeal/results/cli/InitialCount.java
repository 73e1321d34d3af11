package dev.ordeal.results.cli;

import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Mapping;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.UnaryOperator;

/** Gives the counters of a history an initial value, because the model starts at 0. */
final class InitialCount {
  private InitialCount() {}

  /** Returns a file in which a new client first adds a count to each counter, in every reading. */
  static Mapping.Details prepend(long count, Mapping.Details file, Vocabulary vocabulary) {
    UnaryOperator<History> prepended = history -> prepend(count, history, vocabulary);
    History all = prepended.apply(file.history());
    int added = all.size() - file.history().size();
    UnaryOperator<Assumption> moved =
        one -> new Assumption(() -> one.otherwise().get().map(prepended), one.question());
    return new Mapping.Details(
        all,
        file.notes(),
        file.limitations(),
        file.preview(),
        file.assumptions().stream().map(moved).toList(),
        file.doubts().stream().map(moved).toList(),
        at -> at < added ? "--initial" : file.places().apply(at - added),
        file.typing(),
        file.callers());
  }

  private static History prepend(long count, History history, Vocabulary vocabulary) {
    var inputs = new LinkedHashSet<Object>();
    for (Op op : vocabulary.read(history).plain()) {
      if (op.type() == Type.INVOKE && !op.isNemesis()) {
        inputs.add(
            op.value() instanceof List<?> pair && pair.size() == 2
                ? Arrays.asList(pair.get(0), count)
                : count);
      }
    }
    int process = history.stream().mapToInt(Op::process).max().orElse(0) + 1;
    var all = History.builder();
    for (Object input : inputs) {
      Op add = Op.invoke("add", input).withProcess(process).withTime(0);
      all.add(add);
      all.add(add.ok().withTime(0));
    }
    history.forEach(op -> all.add(op.withTime(op.time() + 1)));
    return all.build();
  }
}
