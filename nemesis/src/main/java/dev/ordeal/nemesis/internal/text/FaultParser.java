package dev.ordeal.nemesis.internal.text;

import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Choice;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Mix;
import dev.ordeal.nemesis.Rolling;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.faults.FaultKinds;
import dev.ordeal.nemesis.internal.faults.LinkFaults;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.literals.Quotes;
import dev.ordeal.nemesis.internal.text.PlanScanner.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses the faults in plan text. {@link Fault#words} writes them. */
final class FaultParser {
  private final PlanScanner scanner;

  FaultParser(PlanScanner scanner) {
    this.scanner = scanner;
  }

  /** Parses a single fault, a rolling fault or a weighted mix. */
  Choice choice() {
    var first = scanner.peek();
    if (scanner.takeIf("rolling")) {
      return located(first.at(), () -> new Rolling(fault()));
    }
    if (Quotes.isNumber(first.text()) && first.kind() == Kind.WORD) {
      return mix();
    }
    var fault = fault();
    if (scanner.peek().is("or")) {
      throw scanner.failure(
          first.at(), "each fault of a mix needs a weight, as in '1 x kill one or 1 x pause one'");
    }
    return fault;
  }

  private Mix mix() {
    var parts = new ArrayList<Mix.Part>();
    do {
      int at = scanner.peek().at();
      var weight = scanner.take();
      if (!weight.text().matches("\\d{1,9}")) {
        throw scanner.failure(
            at, "a weight must be a whole number, but was '" + weight.text() + "'");
      }
      scanner.expect("x");
      parts.add(located(at, () -> new Mix.Part(Integer.parseInt(weight.text()), fault())));
    } while (scanner.takeIf("or"));
    return new Mix(parts);
  }

  Fault fault() {
    var name = scanner.peek();
    if (!name.isText()
        || name.kind() == Kind.WORD && !Quotes.word(name.text()).equals(name.text())) {
      throw scanner.unexpected("a fault (one of " + String.join(", ", FaultKinds.names()) + ")");
    }
    scanner.take();
    var kind = FaultKinds.find(name.text());
    var aim = new LinkedHashMap<String, String>();
    var places = new LinkedHashMap<String, Integer>();
    if (scanner.second().is("=")) {
      while (scanner.peek().isText() && scanner.second().is("=")) {
        var key = scanner.take().text();
        scanner.expect("=");
        places.put(key, scanner.peek().at());
        aim.put(key, value(key));
      }
    } else if (kind.isPresent()) {
      aim.putAll(values(kind.get().keys(), places));
    }
    if (scanner.takeIf("without")) {
      scanner.expect(LinkFaults.TRAFFIC);
      aim.put(LinkFaults.TRAFFIC, LinkFaults.NONE);
    }
    boolean isKnown = kind.isPresent() || scanner.peek().is("undone");
    if (!isKnown) {
      throw scanner.failure(
          name.at(),
          ("unknown fault '%s'; the built-in faults are %s, and a custom fault is written as"
                  + " 'custom/name targets'")
              .formatted(name.text(), FaultKinds.names()));
    }
    if (!scanner.peek().is("undone")) {
      kind.ifPresent(known -> check(known, aim, places));
    }
    if (!isOver()) {
      throw scanner.unexpected("the end of the fault " + name.text());
    }
    String heal = heal(kind);
    return located(name.at(), () -> new Fault(name.text(), heal, aim));
  }

  /** Rejects an invalid value at its own position. */
  private void check(FaultKind kind, Map<String, String> aim, Map<String, Integer> places) {
    places.forEach((name, at) ->
        kind.key(name)
            .ifPresent(key -> located(at, () -> key.normalize(aim.getOrDefault(name, "")))));
  }

  /** Returns a script's op with the values of a built-in fault checked and normalized. */
  Op step(int at, Op op) {
    var kind = FaultKinds.find(op.f()).orElse(null);
    if (kind == null) {
      return op;
    }
    var value = new LinkedHashMap<Object, @Nullable Object>();
    if (op.value() instanceof Map<?, ?> given) {
      value.putAll(given);
    }
    var aim = new LinkedHashMap<String, String>();
    for (String key : kind.keys()) {
      Object given = value.get(key);
      if (given != null) {
        located(at, () -> checked(key, given.toString()));
        aim.put(key, given.toString());
      }
    }
    value.putAll(located(at, () -> kind.normalize(aim)));
    return op.withValue(value);
  }

  private Map<String, String> values(List<String> keys, Map<String, Integer> places) {
    var aim = new LinkedHashMap<String, String>();
    for (String key : keys) {
      if (!isOver()) {
        places.put(key, scanner.peek().at());
        aim.put(key, value(key));
      }
    }
    return aim;
  }

  private boolean isOver() {
    var next = scanner.peek();
    return !next.isText() || next.is("or") || next.is("undone") || next.is("without");
  }

  private String heal(Optional<FaultKind> kind) {
    if (scanner.takeIf("undone")) {
      scanner.expect("by");
      return text("the name of the heal operation");
    }
    return kind.orElseThrow().heal();
  }

  String text(String what) {
    if (!scanner.peek().isText()) {
      throw scanner.unexpected(what);
    }
    return scanner.take().text();
  }

  /** Parses a word, a quoted string, a number, or a number with a unit. */
  private String value(String key) {
    var token = scanner.peek();
    var text = text("the " + key + " of the fault");
    if (token.kind() == Kind.WORD && Quotes.isNumber(text.replaceFirst("^[+-]", ""))) {
      var unit = scanner.peek();
      if (unit.kind() == Kind.WORD
          && (Quotes.UNITS.contains(unit.text()) || unit.is("MiB"))
          && !scanner.second().is("=")) {
        return text + " " + scanner.take().text();
      }
    }
    located(token.at(), () -> checked(key, text));
    return text;
  }

  /** Validates the values that can be checked without a cluster. */
  private static Object checked(String key, String text) {
    return switch (key) {
      case Parameters.SHAPE -> Shape.of(text);
      case Parameters.TARGETS -> Targets.of(text);
      default -> text;
    };
  }

  /** Calls the supplier, and adds the position in the text to any argument error that it throws. */
  <T> T located(int at, Supplier<T> made) {
    try {
      return made.get();
    } catch (PlanScanner.PlanTextException named) {
      throw named;
    } catch (IllegalArgumentException refused) {
      throw scanner.failure(at, String.valueOf(refused.getMessage()));
    }
  }
}
