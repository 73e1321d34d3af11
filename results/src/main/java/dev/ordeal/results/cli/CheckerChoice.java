package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.internal.rules.ImportRule;
import dev.ordeal.checkers.internal.rules.Reads;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.JepsenEdn;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Mapping.Trait;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.Wording;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code check} and {@code recheck} that select and configure the checker. */
final class CheckerChoice {
  private static final String COUNTER = "counter";
  private static final String LISTS = "list-append";
  private static final String REGISTERS = "multi-register";
  private static final String LINEARIZABLE = "linearizable-";

  @Spec(Spec.Target.MIXEE)
  private @Nullable CommandSpec spec;

  @Option(
      names = "--model",
      paramLabel = "NAME",
      description =
          "Check linearizability against this model: a name such as cas-register, or your own CLASS"
              + " or CLASS#FIELD on the class path.")
  private @Nullable String modelName;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description =
          "The initial value of each register, also in transactions, in EDN (default: nil), or"
              + " of each counter (default: 0).")
  private @Nullable String initial;

  @Option(
      names = "--checker",
      paramLabel = "NAME",
      description = "Use this checker instead of a model.")
  private @Nullable String checkerName;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description =
          "Check that transactions satisfy this isolation level, such as snapshot-isolation or"
              + " \"PostgreSQL repeatable read\". May be combined with --checker list-append,"
              + " multi-register or bank.")
  private @Nullable String isolation;

  @Option(
      names = "--rename",
      paramLabel = "FROM=TO",
      description =
          "Rename the function (operation name) FROM in the history to TO, the name that the model"
              + " expects. May be repeated.")
  private List<String> renamings = List.of();

  @Option(
      names = "--ignore",
      paramLabel = "FUNCTION",
      split = ",",
      description = "Ignore the operations of this function. May be repeated.")
  private List<String> ignored = List.of();

  /** The history of the file that is checked. The checker may be given other readings of it. */
  private @Nullable History imported;

  /**
   * Returns the checker that the options select.
   *
   * @throws ParameterException if the options select none, or contradict each other
   */
  Checker checker() {
    return checker(Wording.of(renamed(), ignored));
  }

  /** Returns whether none of these options was given. */
  boolean isDefault() {
    return !isSelected() && initial == null && renamings.isEmpty() && ignored.isEmpty();
  }

  private boolean isSelected() {
    return modelName != null || checkerName != null || isolation != null;
  }

  /**
   * Returns the checker for a stored run, by default its own. The functions that its workload
   * renamed or ignored stay so, unless an option names them.
   *
   * @param byTest tells how to recheck a run whose checker is not registered
   */
  Checker checkerOf(RunInfo run, Supplier<String> byTest) {
    if (isDefault()) {
      return Recheck.checkerOf(run)
          .orElseThrow(() ->
              wrong("the checker \"" + run.checker() + "\" is the test's own. " + byTest.get()));
    }
    if (initial != null && COUNTER.equals(modelName)) {
      throw wrong(
          "--initial of a counter adds an operation to the history: use it with ordeal check on the"
              + " run's history.jsonl");
    }
    checkerName = isSelected() ? checkerName : run.checker();
    Wording stored = Wording.among(run.options());
    var allRenamed = new LinkedHashMap<>(stored.renamed());
    allRenamed.putAll(renamed());
    ignored.forEach(allRenamed::remove);
    var allIgnored = new ArrayList<>(stored.ignored());
    allIgnored.addAll(ignored);
    allIgnored.removeAll(renamed().keySet());
    return checker(Wording.of(allRenamed, allIgnored));
  }

  private Checker checker(Wording wording) {
    Map<String, String> renamed = renamed();
    Checker checker = wording.on(selected());
    return new Checker() {
      @Override
      public Verdict check(History history) {
        Verdict verdict = CheckerRunner.returned(checker.check(history));
        if (hasDefaultInitial()) {
          verdict =
              Judge.weigh(
                  ImportRule.reviewInitial(
                      verdict,
                      new Reads(checker.vocabulary(), history),
                      value -> wording.on(startingAt(value))));
        }
        List<String> notes = notes(checker, renamed, history, verdict);
        return verdict.withEvidence(Evidence.noting(notes));
      }

      @Override
      public Vocabulary vocabulary() {
        return checker.vocabulary();
      }
    };
  }

  private Checker startingAt(@Nullable Object value) {
    return Linearizable.of(Models.holding(String.valueOf(modelName), value).orElseThrow())
        .withoutExplanation();
  }

  /**
   * Returns the checker for a file, in which the initial value has the type of the file's values.
   */
  Checker checkerOf(Mapping.Details file) {
    imported = file.history();
    initial = initial == null ? null : file.typing().apply(initial);
    return checker();
  }

  /** Returns what the import must know about the selected check. */
  Set<Trait> traits(Checker checker) {
    var traits = new HashSet<>(ImportTraits.of(checker.vocabulary()));
    // A provider can declare these only by its name.
    if (String.valueOf(checkerName).matches("(?i).*(session|causal|sequential).*")) {
      traits.addAll(Set.of(Trait.SESSIONS, Trait.PROCESSES));
    } else if (String.valueOf(checkerName).startsWith("lock")) {
      traits.add(Trait.PROCESSES);
    }
    if (initial != null && value(initial) != null) {
      traits.add(Trait.GIVEN_INITIAL);
    }
    return traits;
  }

  private boolean hasDefaultInitial() {
    return initial == null && modelName != null && Models.holding(modelName, null).isPresent();
  }

  private Map<String, String> renamed() {
    var renamed = new LinkedHashMap<String, String>();
    for (String renaming : renamings) {
      String[] names = renaming.split("=", 2);
      if (names.length < 2 || names[0].isEmpty() || names[1].isEmpty()) {
        throw wrong("--rename must have the form FROM=TO, but was \"" + renaming + "\"");
      }
      String earlier = renamed.put(names[0], names[1]);
      if (earlier != null && !earlier.equals(names[1])) {
        throw wrong("\"" + names[0] + "\" is renamed twice: keep one --rename for it");
      }
      if (ignored.contains(names[0])) {
        throw wrong("\"" + names[0] + "\" is both renamed and ignored: keep one of the options");
      }
    }
    return renamed;
  }

  /** Returns notes on the options that had no effect, and on one that may be missing. */
  private List<String> notes(
      Checker checker, Map<String, String> renamed, History history, Verdict verdict) {
    var unused = new LinkedHashMap<String, String>();
    renamed.forEach((from, to) -> unused.put(from, "--rename " + from + "=" + to));
    ignored.forEach(f -> unused.put(f, "--ignore " + f));
    History recorded = imported == null ? history : imported;
    if (!unused.isEmpty()) {
      recorded.invocations().forEach(at -> unused.remove(recorded.f(at)));
    }
    var ofNemesis = new HashSet<String>();
    Events.ops(recorded).forEach(op -> ofNemesis.add(op.f()));
    if (imported != null) {
      unused.keySet().removeIf(f -> ofNemesis.contains(renamed.get(f)));
    }
    var notes = new ArrayList<String>();
    unused.forEach((f, option) ->
        notes.add(
            (ofNemesis.contains(f)
                    ? "%s had no effect: \"%s\" is a function of the nemesis."
                    : "%s had no effect: the history has no function \"%s\".")
                .formatted(option, f)));
    if (verdict.validity() == Validity.VALID
        && new Reads(checker.vocabulary(), history).areMissing()) {
      notes.add("No read succeeded, so this history cannot show a lost or stale value.");
    }
    if ((modelName == null ? initial == null && hasRegisterTransactions() : hasDefaultInitial())
        && verdict.counts().containsKey("thin-air-read")) {
      notes.add("If registers start with a value other than nil, specify it with --initial.");
    }
    if (COUNTER.equals(modelName)
        && initial == null
        && verdict.counts().containsKey("thin-air-read")) {
      notes.add("If the counter does not start at 0, specify its value with --initial.");
    }
    if (verdict.evidence().causes().stream()
        .anyMatch(gap -> gap.cause() == Gap.Cause.UNREADABLE_HISTORY)) {
      fitting(checker, history).ifPresent(notes::add);
    }
    return notes;
  }

  /**
   * Names the only checker that can read a history whose functions the selected one does not know.
   */
  private static Optional<String> fitting(Checker selected, History history) {
    var functions = new HashSet<String>();
    history.invocations().forEach(at -> functions.add(history.f(at)));
    if (selected.vocabulary().functions().containsAll(functions)) {
      return Optional.empty();
    }
    var names = new ArrayList<String>();
    for (String name : Checkers.names()) {
      Vocabulary known = Checkers.named(name).orElseThrow().vocabulary();
      if (known.functions().containsAll(functions) && known.read(history).isUnderstood()) {
        names.add(name);
      }
    }
    return names.size() == 1
        ? Optional.of("--checker " + names.get(0) + " reads these operations as they are.")
        : Optional.empty();
  }

  private ParameterException wrong(String what) {
    return new ParameterException(Objects.requireNonNull(spec).commandLine(), what);
  }

  private Checker selected() {
    String model = modelName;
    String name = checkerName;
    if (model != null && (name != null || isolation != null)) {
      throw wrong(
          "--model checks linearizability, and cannot be combined with "
              + (name == null ? "--isolation" : "--checker")
              + ": specify exactly one of them");
    }
    if (model != null) {
      return linearizable(model);
    }
    if (name != null) {
      return withInitial(isolation == null ? named(name) : named(name, level(isolation)), name);
    }
    if (isolation != null) {
      return withInitial(IsolationCheckers.any(level(isolation)), "");
    }
    throw wrong(
        "specify exactly one of --model ("
            + join(Models.names())
            + "), --checker ("
            + join(Checkers.names())
            + ") or --isolation ("
            + Isolation.words()
            + ")");
  }

  /** Returns a file that begins with the initial value, if its model cannot hold that itself. */
  Mapping.Details withInitial(Mapping.Details file, Checker checker) {
    if (initial == null || !COUNTER.equals(modelName)) {
      return file;
    } else if (!(value(initial) instanceof Long count)) {
      throw wrong("--initial of a counter must be a whole number, but was " + initial);
    } else {
      return count == 0 ? file : InitialCount.prepend(count, file, checker.vocabulary());
    }
  }

  private Checker linearizable(String model) {
    if (initial == null || COUNTER.equals(modelName)) {
      return Models.named(model)
          .flatMap(builtIn -> Checkers.named(LINEARIZABLE + model))
          .or(() -> model(model).map(Linearizable::of))
          .orElseThrow(() -> unknown("model", model, Models.names()));
    }
    return Models.holding(model, value(initial))
        .<Checker>map(Linearizable::of)
        .orElseThrow(
            () -> wrong("model \"" + model + "\" is unknown or does not accept --initial"));
  }

  private Optional<Model<?>> model(String name) {
    try {
      return ModelClass.load(name);
    } catch (IllegalArgumentException e) {
      throw wrong("model \"" + name + "\" cannot be loaded: " + e.getMessage());
    }
  }

  private Isolation level(String name) {
    return Isolation.named(name)
        .orElseThrow(() ->
            wrong("unknown isolation level \"" + name + "\": choose one of " + Isolation.words()));
  }

  private Checker named(String name) {
    try {
      return Checkers.named(name).orElseThrow(() -> unknown("checker", name, Checkers.names()));
    } catch (IllegalArgumentException e) {
      throw wrong("checker \"" + name + "\" has an invalid parameter: " + e.getMessage());
    }
  }

  private Checker named(String name, Isolation level) {
    try {
      return switch (name) {
        case LISTS -> IsolationCheckers.appends(level);
        case REGISTERS -> IsolationCheckers.registers(level);
        case "bank" -> IsolationCheckers.bank(level);
        default ->
            throw wrong(
                "--isolation can be combined only with --checker list-append, multi-register or"
                    + " bank, but the checker was \""
                    + name
                    + "\": omit one of the options");
      };
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Returns whether the selected checker, unless it is a model, accepts transactions on registers.
   */
  private boolean hasRegisterTransactions() {
    String name = checkerName;
    return name == null
        || (name.equals(REGISTERS)
            || IsolationCheckers.named(name).isPresent()
                && !name.startsWith(LISTS)
                && !name.startsWith("bank"));
  }

  private Checker withInitial(Checker checker, String name) {
    if (initial == null) {
      return checker;
    }
    Object value = value(initial);
    if (hasRegisterTransactions()) {
      return IsolationCheckers.withInitial(checker, value);
    }
    if (name.startsWith(LINEARIZABLE)) {
      return linearizable(name.substring(LINEARIZABLE.length()));
    }
    if (!name.startsWith(LISTS)) {
      throw wrong(
          "checker \""
              + name
              + "\" does not accept --initial: omit it, and record the initial state as the first"
              + " operations of the history");
    }
    if (value != null && !value.equals(List.of())) {
      throw wrong(
          "--initial applies only to registers, and lists always start empty: omit it, and record"
              + " the first elements of each list as a transaction of appends");
    }
    return checker;
  }

  private @Nullable Object value(String text) {
    try {
      return JepsenEdn.value(text);
    } catch (MalformedHistoryException e) {
      if (text.matches("[\\w.:-]+")) {
        // A cell may hold such a text, such as a date, without quotes.
        return text;
      }
      throw wrong("--initial is not a valid EDN value: " + e.getMessage());
    }
  }

  private RuntimeException unknown(String what, String name, Set<String> known) {
    return wrong("unknown " + what + " \"" + name + "\": choose one of " + join(known));
  }

  private static String join(Set<String> names) {
    return String.join(", ", names);
  }
}
