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
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** The fields that have no meaning yet. */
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
    Predicate<Object> isKnown =
        f -> f instanceof String s && (signatures.of(s).isPresent() || Words.isFunction(s));
    Predicate<String> hasFunctions = name -> 2 * count(name, isKnown) >= count(name, any -> true);
    choose(Meaning.F, hasFunctions, FUNCTION, "method|fn|func|verb|kind|type|name");
    choose(Meaning.F, name -> Words.has(name, FUNCTION + "|f|function") && !Words.has(name, ID));
    String function = field(Meaning.F);
    if (!function.isEmpty()) {
      choose(Meaning.TYPE, this::hasInvocations, "event|ev|phase|type|kind|dir");
      // A message such as "acquire begin" is both the function and the type.
      boolean isMessage = count(function, f -> !("" + f).contains(" ")) == 0;
      set("type", isMessage && hasInvocations(function) ? function : "");
      hasEvents = hasInvocations(field(Meaning.TYPE));
      times();
      choose(Meaning.PROCESS, name -> Words.has(name, PROCESS) && isSequential(name), "client");
      choose(
          Meaning.PROCESS, name -> hasEvents && Words.has(name, ID + "|req") && isSequential(name));
      choose(Meaning.KEY, this::couldBeKey, "key");
      var pending = new HashMap<@Nullable Object, Object>();
      for (var row : rows) {
        // A response may leave the function to its request.
        Object client = row.get(field(Meaning.PROCESS));
        Object f = row.getOrDefault(function, hasEvents ? pending.get(client) : null);
        if (f != null) {
          pending.put(client, f);
          calls.computeIfAbsent("" + f, none -> new ArrayList<>()).add(row);
        }
      }
      choose(hasEvents ? Meaning.ERROR : Meaning.TYPE, this::isStatus, "status", "code|rc", "ok");
      choose(Meaning.ERROR, name -> Words.has(name, Words.ERROR));
      choose(Meaning.ERROR, this::isReason);
      data();
      calls.keySet().forEach(this::askAbout);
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
    var all =
        free.stream()
            .filter(name -> !chosen.containsKey(meaning.word()) && isSupported.test(name))
            .toList();
    all.stream()
        .filter(name -> Meaning.ofField(name) == meaning)
        .forEach(name -> set(meaning.word(), name));
    set(meaning.word(), all.size() == 1 ? all.get(0) : only(all, words));
    if (!chosen.containsKey(meaning.word()) && !all.isEmpty()) {
      var choices = all.stream().map(name -> FieldMapping.option(meaning, name));
      questions.add(choices.collect(Collectors.joining(" or ")));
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

  private boolean couldBeKey(String name) {
    return Words.has(Words.last(name), 2 * values(rows, name).size() < rows.size() ? KEY : "key|k")
        && !Words.has(name, "idempotency|api|partition|routing");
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

  private boolean isTime(String name) {
    return !Words.has(name, ID + "|code|status|value|key|timeout|" + Words.DURATION)
        && count(name, value -> Timestamps.of(value) == null) == 0
        && (count(name, value -> ("" + value).contains(":")) > 0
            || Words.has(Words.last(name), TIME + "|" + START + "|" + END));
  }

  private void times() {
    var times = free.stream().filter(this::isTime).toList();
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
            FieldMapping.option(Meaning.START, plain)
                + (" if " + plain + " is when an operation began, or else ")
                + FieldMapping.option(Meaning.END, plain));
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
        questions.add("the operations of one " + client + " overlap; --field process= means none");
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
  private boolean isStatus(String name) {
    Predicate<Object> isOk = word -> word instanceof String && Outcome.of(word) == Outcome.SUCCESS;
    boolean isNamed = Words.has(name, "status|outcome|sqlstate|code|rc|ok|success");
    var ofReads = values(responses(Role.READ::equals), name);
    boolean hasWords =
        (isNamed || values(rows, name).size() > 1)
            && (ofReads.stream().anyMatch(isOk) || ofReads.stream().allMatch(Outcome::isNegative));
    return !Words.isDescriptive(name)
        && !Words.has(name, Words.ERROR)
        && count(name, any -> true) >= 0.9 * responses(any -> true).size()
        && (count(name, isOk) == 0 ? isNamed : hasWords);
  }

  private boolean isReason(String name) {
    return Words.has(name, Words.REASON)
        && count(name, Outcomes::isError) < responses(any -> true).size()
        && count(name, Outcome::isNegative) > 0;
  }

  /** Returns the fields that could hold data, and that have more than the zero of a struct. */
  private List<String> filled(List<Map<String, Object>> some) {
    return free.stream()
        .filter(name -> !Words.isDescriptive(name))
        .filter(name -> !Words.has(name, "id|bytes|size|len|time|version|rev"))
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
          var present = free.stream().filter(name -> !values(some, name).isEmpty()).toList();
          String flag = only(present, "ok|succe\\w+|swapped|applied|affected|acquired|granted");
          set(f + ".output", role.isConditional() ? flag : "");
        });
    String output = only(filled(responses(Role.READ::equals)), OUTPUT + "|" + VALUE, VALUE);
    String input = inputs.values().stream().filter(free::contains).findFirst().orElse("");
    boolean isOne = input.equals(output);
    set(isOne || Meaning.ofField(input) == Meaning.VALUE ? "value" : "input", input);
    set(isOne || Meaning.ofField(output) == Meaning.VALUE ? "value" : "output", output);
    inputs.forEach((f, own) -> set(f + ".input", own.equals(input) ? "" : own));
  }

  /** Lists the types and errors of a function, and those of its results that may be no data. */
  private void askAbout(String f) {
    var known = signatures.of(f);
    if (known.isPresent() && known.get().isSynonym()) {
      options.add("--rename " + FieldMapping.quoted(f + "=" + known.get().name()));
    } else if (known.isEmpty()
        && calls.keySet().stream().anyMatch(g -> signatures.of(g).isPresent())) {
      questions.add("--rename " + FieldMapping.quoted(f + "=FUNCTION") + ", or --ignore");
    }
    String error = field(Meaning.ERROR);
    String output = chosen.getOrDefault("output", field(Meaning.VALUE));
    ask(f, field(Meaning.TYPE), "", word -> Outcomes.standard("" + word) == null);
    ask(f, error, "", word -> Outcomes.isError(word) || !Words.has(error, Words.ERROR));
    ask(f, chosen.getOrDefault(f + ".output", ""), f + ".", word -> !(word instanceof Boolean));
    ask(f, output, f + ".", word -> word instanceof String && Outcome.isNegative(word));
    ask(f, output, f + ".", word -> signatures.role(f) == Role.READ && ("" + word).matches("-?"));
  }

  private void ask(String f, String field, String prefix, Predicate<Object> isUnclear) {
    var alike = new HashMap<Object, Integer>();
    for (Object value : values(calls.getOrDefault(f, List.of()), field)) {
      // Messages that differ only in their numbers must leave room for the others.
      Object shape = value instanceof String text ? text.replaceAll("[0-9]+", "") : value;
      if (isUnclear.test(value)
          && translations.word(value, f, true) == null
          && alike.merge(shape, 1, Integer::sum) <= MOST_LINES / 6) {
        String line = Translations.option(prefix, value, "TYPE") + ", the " + field + " of ";
        open.computeIfAbsent(line, any -> new LinkedHashSet<>()).add(f);
      }
    }
  }
}
