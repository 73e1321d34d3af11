package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Word.Canonical;
import dev.ordeal.checkers.vocabulary.internal.FunctionLookup;
import dev.ordeal.checkers.vocabulary.internal.FunctionLookup.Kind;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.ArenaWriter;
import dev.ordeal.history.internal.PackedHistory;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Validates all operations of a history, and converts them to the format that a checker expects.
 * Most operations have values with the same structure as an earlier one. They are accepted by
 * comparing a fingerprint of that structure ({@link History#outline}), without any allocation.
 */
final class Reader {
  private static final int AT_ONCE = 1 << 10;

  private final History history;
  private final Vocabulary vocabulary;
  private final OperationReader reader;
  private final Map<String, Function> functions = new HashMap<>();

  /** The functions that are accepted without a schema, each with its first operation. */
  private final Map<String, Op> taken = new LinkedHashMap<>();

  Reader(History history, Vocabulary vocabulary) {
    this.history = history;
    this.vocabulary = vocabulary;
    this.reader = new OperationReader(vocabulary);
  }

  /**
   * A function of the history, with a cache of the outlines that are known to be canonical. An
   * outline evicts another one that hashes to the same slot.
   */
  private static final class Function {
    private static final int PLACES = 1 << 10;
    private static final long UNSEEN = -1;
    private static final long SCATTER = 0x9E3779B97F4A7C15L;

    final FunctionLookup lookup;
    private final long[] inputs = new long[PLACES];
    private final long[] results = new long[PLACES];

    Function(FunctionLookup lookup) {
      this.lookup = lookup;
    }

    boolean isPlain(long input, long result) {
      int place = place(input, result);
      return input != 0 && inputs[place] == input && results[place] == result;
    }

    void learn(long input, long result) {
      if (input != 0 && result != 0) {
        int place = place(input, result);
        inputs[place] = input;
        results[place] = result;
      }
    }

    private static int place(long input, long result) {
      return (int) ((input * SCATTER ^ result) * SCATTER >>> 54);
    }
  }

  Reading read(LongConsumer work) {
    for (int at = 0; at < history.size(); at++) {
      if (at % AT_ONCE == 0) {
        work.accept(AT_ONCE);
      }
      if (history.type(at) == Type.INVOKE && history.process(at) != Op.NEMESIS) {
        read(function(history.f(at), at), at);
      }
    }
    reader.endWith(taken);
    var misunderstandings = reader.misunderstandings();
    boolean isTranslated = misunderstandings.isEmpty() && reader.isTranslated();
    History plain = isTranslated ? translated() : history;
    return new Reading(vocabulary, history, plain, misunderstandings);
  }

  /** Returns whether an operation names an object that is the key in another one's input. */
  boolean namesKey() {
    Set<Object> names = reader.names();
    return !names.isEmpty()
        && history
            .invocations()
            .mapToObj(history::value)
            .anyMatch(input ->
                input instanceof List<?> pair && pair.size() == 2 && names.contains(pair.get(0)));
  }

  private Function function(String f, int at) {
    Function known = functions.get(f);
    if (known != null) {
      return known;
    }
    Op first = history.get(at);
    var fresh = new Function(reader.lookup(first));
    if (fresh.lookup.kind() == Kind.WITHOUT_SCHEMA) {
      taken.put(f, first);
    }
    functions.put(f, fresh);
    return fresh;
  }

  private void read(Function function, int at) {
    if (function.lookup.kind() == Kind.UNKNOWN) {
      reader.unknown(history.get(at));
      return;
    }
    int end = history.partner(at);
    Type outcome = history.outcome(at);
    if (function.lookup.words().isEmpty() || outcome == Type.FAIL) {
      return;
    }
    long input = history.outline(at);
    long result = outcome == Type.OK ? history.outline(end) : Function.UNSEEN;
    if (!function.isPlain(input, result)
        && reader.interpret(
            function.lookup,
            Utterance.at(history, at),
            () -> history.get(at),
            () -> history.get(end))) {
      function.learn(input, result);
    }
  }

  /**
   * Returns the history in canonical form. All completed operations of ignored functions become
   * failed ones.
   */
  private History translated() {
    var all = new PackedHistory(new ArenaWriter(), history.size());
    for (int at = 0; at < history.size(); at++) {
      Op op = history.get(at);
      all.builder().add(op.isNemesis() ? op : translated(op));
    }
    return all.finish();
  }

  private Op translated(Op op) {
    FunctionLookup lookup = reader.lookup(op);
    boolean isIgnored = lookup.kind() == Kind.IGNORED;
    Type type = isIgnored && op.type().completes() ? Type.FAIL : op.type();
    Object value = op.value();
    int invocation = op.type() == Type.INVOKE ? op.index() : history.partner(op.index());
    if (type == Type.OK || type == Type.INVOKE && history.outcome(invocation) != Type.FAIL) {
      Utterance operation = Utterance.at(history, invocation);
      Utterance canonical =
          lookup.interpret(operation) instanceof Canonical other ? other.operation() : operation;
      value = type == Type.INVOKE ? canonical.input() : canonical.output();
    }
    return new Op(
        op.index(), op.time(), op.process(), type, lookup.f(), value, op.error(), op.cause());
  }
}
