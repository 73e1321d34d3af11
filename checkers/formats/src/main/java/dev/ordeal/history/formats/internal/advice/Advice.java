package dev.ordeal.history.formats.internal.advice;

import dev.ordeal.history.formats.Mapping;
import dev.ordeal.history.formats.Signatures;
import dev.ordeal.history.formats.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.Durations;
import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Outcomes;
import dev.ordeal.history.formats.internal.mapping.Translations;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Suggests the options for a file whose mapping is incomplete. A name proposes the meaning of a
 * field, and the records must support it. What a value means is left to the user. This class is
 * mutable.
 */
public final class Advice {
  private static final String FUNCTION = "op|operation|cmd|command|action";
  private static final String PROCESS =
      "client|thread|worker|process|proc|pid|tid|cid|session|conn|actor|goroutine|owner|holder|who";
  private static final String KEY =
      "key|k|pk|register|reg|object|obj|account|resource|path|url|lock|queue";
  private static final String TIME = "time|timestamp|ts|t|at|ns|us|ms|nanos|micros|millis";
  private static final String START =
      "start\\w*|begin|began|call\\w*|invo[kc]\\w*|sen[td]|req|request\\w*|issued|submit\\w*|t0";
  private static final String END =
      "end|ended|ret(urn\\w*)?|finish\\w*|complet\\w*|done"
          + "|recv|received|resp\\w*|reply|ack\\w*|t1";
  private static final String ID = "id|uuid|seq|no|xid|rid";
  private static final String VALUE = "value|val|v|data|payload|body|item|element|elem|member";
  private static final String INPUT =
      "input|in|args?|argument|param|req|request|write|written|new|delta|amount|by";
  private static final String OUTPUT =
      "out(put|come)?|result|res|ret(val)?|return\\w*|resp|response|reply|read|observed|got|items";
  private static final String LEGEND =
      """
      Say what these values mean. TYPE is invoke, ok, fail (no effect), info (indeterminate, as an
      error is by default), or the result nil, true or false. FUNCTION.VALUE selects one function,
      and * is any text\
      """;
  private static final int MOST_LINES = 24;

  private final List<Map<String, Object>> rows;
  private final Signatures signatures;

  private final Translations translations;

  /** The fields that have no meaning yet, and the field or fields of each meaning. */
  private final List<String> free;

  private final Map<String, String> chosen;
  private final Map<String, List<Map<String, Object>>> calls = new LinkedHashMap<>();
  private final StringJoiner options = new StringJoiner(" ");
  private final List<String> questions = new ArrayList<>();

  /** The options for the values that the user must translate, each with its functions. */
  private final Map<String, Set<String>> open = new LinkedHashMap<>();

  /** Whether invocations and completions have separate records. */
  private boolean hasEvents;

  public Advice(Sample sample, Mapping mapping, FieldMapping given) {
    rows = sample.rows;
    signatures = mapping.signatures();

    translations = new Translations(mapping.options().types().keySet());
    chosen = new HashMap<>(mapping.options().fields());
    free = new ArrayList<>(sample.names());
    free.removeIf(given::isNamed);
  }

  /** Returns the advice as further lines of an error, or an empty text. */
  public String text() {
    Predicate<Object> isFunction =
        f ->
            f instanceof String text && (signatures.of(text).isPresent() || Words.isFunction(text));
    choose(
        Meaning.F,
        name -> 2 * count(name, isFunction) >= count(name, any -> true),
        FUNCTION,
        "method|fn|func|verb|kind|type|name");
    choose(Meaning.F, name -> Words.has(name, FUNCTION + "|f|function") && !Words.has(name, ID));
    if (!field(Meaning.F).isEmpty()) {
      choose(Meaning.TYPE, this::hasInvocations, "event|ev|phase|type|kind|dir");
      // A message such as "acquire begin" is both the function and the type.
      set(
          "type",
          hasInvocations(field(Meaning.F))
                  && count(field(Meaning.F), f -> !("" + f).contains(" ")) == 0
              ? field(Meaning.F)
              : "");
      hasEvents = hasInvocations(field(Meaning.TYPE));
      times();
      choose(
          Meaning.PROCESS,
          name -> Words.has(name, PROCESS) && isSequential(name),
          "client",
          "thread");
      choose(
          Meaning.PROCESS,
          name -> hasEvents && Words.has(name, ID + "|req|request") && isSequential(name));
      choose(
          Meaning.KEY,
          name ->
              Words.has(
                      Words.last(name), 2 * values(rows, name).size() < rows.size() ? KEY : "key|k")
                  && !Words.has(name, "idempotency|api|partition|routing"),
          "key");

      var pending = new HashMap<@Nullable Object, Object>();
      for (var row : rows) {
        // A response may leave the function to its request.
        Object f =
            pending.compute(
                row.get(field(Meaning.PROCESS)),
                (client, last) -> row.getOrDefault(field(Meaning.F), hasEvents ? last : null));
        Optional.ofNullable(f)
            .ifPresent(any -> calls.computeIfAbsent("" + f, none -> new ArrayList<>()).add(row));
      }
      outcomes();
      data();
      calls.forEach(this::askAbout);
    }
    return section(
            "The records support these options. Check that they match what the fields mean",
            Stream.of(options.toString()))
        + section("The records do not decide", questions.stream().distinct().map(one -> "- " + one))
        + section(
            LEGEND,
            open.entrySet().stream()
                .map(one -> "- " + one.getKey() + FieldMapping.names(one.getValue().stream())));
  }

  private static String section(String title, Stream<String> lines) {
    String text = lines.limit(MOST_LINES).collect(Collectors.joining("\n  "));
    return text.isEmpty() ? "" : "\n" + title + ":\n  " + text;
  }

  private String field(Meaning meaning) {
    return chosen.getOrDefault(meaning.word(), "");
  }

  private long count(String field, Predicate<Object> test) {
    return rows.stream().map(row -> row.get(field)).filter(Objects::nonNull).filter(test).count();
  }

  private static List<Object> values(List<Map<String, Object>> some, String field) {
    return some.stream().flatMap(row -> Stream.ofNullable(row.get(field))).distinct().toList();
  }

  /** Returns the first field that is the only one with some of these words, or an empty name. */
  private static String only(List<String> fields, String... words) {
    return Stream.of(words)
        .map(some -> fields.stream().filter(name -> Words.has(name, some)).toList())
        .filter(named -> named.size() == 1)
        .map(named -> named.get(0))
        .findFirst()
        .orElse("");
  }

  /** Chooses the only supported field, or the one that its name prefers. Otherwise lists them. */
  private void choose(Meaning meaning, Predicate<String> isSupported, String... words) {
    List<String> all = free.stream().filter(isSupported).toList();
    all.stream()
        .filter(name -> Meaning.ofField(name) == meaning)
        .forEach(name -> set(meaning.word(), name));
    set(meaning.word(), all.size() == 1 ? all.get(0) : only(all, words));
    if (!chosen.containsKey(meaning.word()) && !all.isEmpty()) {
      questions.add(
          all.stream()
              .map(name -> FieldMapping.option(meaning, name))
              .collect(Collectors.joining(" or ")));
    }
  }

  /** Gives a meaning to some fields. That needs an option, unless a name alone implies it. */
  private void set(String meaning, String name) {
    Meaning implied = Meaning.ofField(name);
    if (!name.isEmpty() && chosen.putIfAbsent(meaning, name) == null) {
      free.remove(name);
      if (implied == null
          || !implied.word().equals(meaning)
          || free.stream().anyMatch(one -> Meaning.ofField(one) == implied)) {
        options.add("--field " + FieldMapping.quoted(meaning + "=" + name));
      }
    }
  }

  private static boolean isInvocation(@Nullable Object word) {
    return Outcome.of(word) == Outcome.INVOCATION;
  }

  private boolean hasInvocations(String name) {
    long invocations = count(name, Advice::isInvocation);
    return 3 * invocations >= count(field(Meaning.F), any -> true)
        && invocations < count(name, any -> true);
  }

  private static double time(Map<String, Object> row, String field) {
    Number time = Timestamps.of(row.get(field));
    return time == null ? Double.NaN : time.doubleValue();
  }

  private void times() {
    var times =
        free.stream()
            .filter(
                name -> !Words.has(name, ID + "|code|status|value|key|timeout|" + Words.DURATION))
            .filter(name -> count(name, value -> Timestamps.of(value) == null) == 0)
            .filter(
                name ->
                    count(name, value -> ("" + value).contains(":")) > 0
                        || Words.has(Words.last(name), TIME + "|" + START + "|" + END))
            .toList();
    String start = chosen.getOrDefault("start", only(times, START));
    String end =
        chosen.getOrDefault(
            "end", only(times.stream().filter(one -> follows(start, one)).toList(), END));
    String plain =
        only(times.stream().filter(name -> !Words.has(name, START + "|" + END)).toList(), ".+");
    String first = start.isEmpty() ? plain : start;
    String last = end.isEmpty() ? plain : end;
    String duration =
        chosen.getOrDefault("duration", only(free, Words.DURATION, "duration|elapsed"));
    if (hasEvents && !plain.isEmpty()) {
      set("time", plain);
    } else if (!first.isEmpty() && !last.isEmpty() && !first.equals(last) && follows(first, last)) {
      set("start", first);
      set("end", last);
    } else if (!duration.isEmpty() && !hasEvents) {
      set(start.isEmpty() ? "end" : "start", start.isEmpty() ? end : start);
      if (Durations.hasUnit(duration, values(rows, duration))) {
        set("duration", duration);
      } else {
        questions.add(
            FieldMapping.option(Meaning.DURATION, duration + ":UNIT") + ", with ns, us, ms or s");
      }
      if (!plain.isEmpty() && first.equals(last)) {
        questions.add(
            "%s if %s is when an operation began, or else %s"
                .formatted(
                    FieldMapping.option(Meaning.START, plain),
                    plain,
                    FieldMapping.option(Meaning.END, plain)));
      }
    } else if (times.size() > 1) {
      questions.add(
          "which of " + FieldMapping.names(times.stream()) + " are the start and the end");
    }
  }

  /** An operation that never ended may have the end 0 or -1. */
  private boolean follows(String start, String end) {
    return rows.stream().noneMatch(row -> 0 < time(row, end) && time(row, end) < time(row, start));
  }

  /** Returns whether the operations that have equal values in a field do not overlap. */
  private boolean isSequential(String client) {
    var previous = new HashMap<@Nullable Object, Map<String, Object>>();
    BiPredicate<Map<String, Object>, Map<String, Object>> beginsEarly =
        (one, other) ->
            hasEvents
                ? isInvocation(one.get(field(Meaning.TYPE)))
                : time(one, field(Meaning.START)) < time(other, field(Meaning.END));
    for (var row : rows.subList(0, Math.min(rows.size(), Sample.CONSECUTIVE))) {
      var last = previous.put(row.get(client), row);
      if (last != null && beginsEarly.test(row, last) && beginsEarly.test(last, row)) {
        questions.add(
            client
                + " is no process, as its operations overlap: use other fields, or --field process="
                + " for none");
        return false;
      }
    }
    return true;
  }

  /** Returns the requests or the responses among some records. A whole operation is both. */
  private List<Map<String, Object>> side(List<Map<String, Object>> some, boolean areRequests) {
    return some.stream()
        .filter(row -> !hasEvents || isInvocation(row.get(field(Meaning.TYPE))) == areRequests)
        .toList();
  }

  private List<Map<String, Object>> responses(Predicate<Role> role) {
    return calls.entrySet().stream()
        .filter(one -> role.test(signatures.role(one.getKey())))
        .flatMap(one -> side(one.getValue(), false).stream())
        .toList();
  }

  /** A field in which the reads have their data is no status, whatever the writes have there. */
  private void outcomes() {
    var all = responses(any -> true);
    var reads = responses(Role.READ::equals);
    Predicate<Object> isSuccess =
        word -> word instanceof String && Outcome.of(word) == Outcome.SUCCESS;
    Predicate<String> isStatus =
        name -> {
          boolean isNamed = Words.has(name, "status|outcome|sqlstate|code|rc|ok|success");
          return count(name, isSuccess) == 0
              ? isNamed
              : (isNamed || values(all, name).size() > 1)
                  && (values(reads, name).stream().anyMatch(isSuccess)
                      || values(reads, name).stream().allMatch(Outcome::isNegative));
        };
    choose(
        hasEvents ? Meaning.ERROR : Meaning.TYPE,
        name ->
            !Words.isDescriptive(name)
                && !Words.has(name, Words.ERROR)
                && count(name, any -> true) >= 0.9 * all.size()
                && isStatus.test(name),
        "status|outcome",
        "result|code|rc|state",
        "ok|success");
    choose(Meaning.ERROR, name -> Words.has(name, Words.ERROR));
    choose(
        Meaning.ERROR,
        name ->
            Words.has(name, Words.REASON)
                && count(name, Outcomes::isError) < all.size()
                && count(name, Outcome::isNegative) > 0);
  }

  /** Returns the fields that could hold data, and that have more than the zero of a struct. */
  private List<String> filled(List<Map<String, Object>> some) {
    return free.stream()
        .filter(
            name ->
                !Words.isDescriptive(name)
                    && !Words.has(name, "id|bytes|size|len|time|version|rev"))
        .filter(name -> !List.of("", 0L, false).containsAll(values(some, name)))
        .toList();
  }

  private void data() {
    var inputs = new LinkedHashMap<String, String>();
    calls.forEach(
        (f, some) -> {
          Role role = signatures.role(f);
          var fields = new ArrayList<>(filled(role == Role.READ ? List.of() : side(some, true)));
          fields.removeIf(name -> Words.has(name, OUTPUT) && !Words.has(name, INPUT));
          String from = only(fields, "from|old|expected|expect|exp|prev|compare|cmp");
          fields.remove(from);
          String to = only(fields, "new|to", VALUE, INPUT + "|" + VALUE);
          inputs.put(
              f, role == Role.WRITE || from.isEmpty() || to.isEmpty() ? to : from + "," + to);
          String flag =
              only(
                  free.stream().filter(name -> !values(some, name).isEmpty()).toList(),
                  "ok|success|succeeded|swapped|applied|affected|acquired|granted|released");
          set(f + ".output", role.isConditional() ? flag : "");
        });
    String output = only(filled(responses(Role.READ::equals)), OUTPUT + "|" + VALUE, VALUE);
    String input = inputs.values().stream().filter(free::contains).findFirst().orElse("");
    set(input.equals(output) || Meaning.ofField(input) == Meaning.VALUE ? "value" : "input", input);
    set(
        input.equals(output) || Meaning.ofField(output) == Meaning.VALUE ? "value" : "output",
        output);
    inputs.forEach((f, own) -> set(f + ".input", own.equals(input) ? "" : own));
  }

  /** Lists the types and errors of a function, and those of its results that may be no data. */
  private void askAbout(String f, List<Map<String, Object>> some) {
    signatures
        .of(f)
        .filter(Signatures.Signature::isSynonym)
        .ifPresent(one -> options.add("--rename " + FieldMapping.quoted(f + "=" + one.name())));
    if (signatures.of(f).isEmpty()
        && calls.keySet().stream().anyMatch(one -> signatures.of(one).isPresent())) {
      questions.add(
          "--rename " + FieldMapping.quoted(EdnPrinter.shown(f) + "=FUNCTION") + ", or --ignore");
    }
    String error = field(Meaning.ERROR);
    ask(f, some, field(Meaning.TYPE), "", word -> Outcomes.standard("" + word) == null);
    ask(f, some, error, "", word -> Outcomes.isError(word) || !Words.has(error, Words.ERROR));
    ask(
        f,
        some,
        chosen.getOrDefault(f + ".output", chosen.getOrDefault("output", field(Meaning.VALUE))),
        f + ".",
        word ->
            word instanceof String text
                ? Outcome.isNegative(text)
                    || (text.matches("-?") && signatures.role(f) == Role.READ)
                : word instanceof Long && chosen.containsKey(f + ".output"));
  }

  private void ask(
      String f,
      List<Map<String, Object>> some,
      String field,
      String prefix,
      Predicate<Object> isUnclear) {
    var alike = new HashMap<String, Integer>();
    for (Object value : values(some, field)) {
      // Messages that differ only in their numbers must leave room for the others.
      if (isUnclear.test(value)
          && translations.word(value, f, true) == null
          && (value instanceof Long
              || alike.merge(("" + value).replaceAll("[0-9]+", ""), 1, Integer::sum)
                  <= MOST_LINES / 6)) {
        String line = Translations.option(prefix, value, "TYPE") + ", the " + field + " of ";
        open.computeIfAbsent(line, any -> new LinkedHashSet<>()).add(f);
      }
    }
  }
}
