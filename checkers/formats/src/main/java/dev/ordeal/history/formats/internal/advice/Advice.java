package dev.ordeal.history.formats.internal.advice;

import static dev.ordeal.history.formats.internal.advice.Proposal.only;
import static dev.ordeal.history.formats.internal.advice.Sample.values;

import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.LogFields;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Outcomes;
import dev.ordeal.history.formats.internal.mapping.Translations;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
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
  static final String ID = "id|uuid|seq|no|xid|rid";
  private static final String VALUE = "value|val|v|data|payload|body|item|element|elem|member";
  private static final String INPUT =
      "input|in|args?|argument|param|req|request|write|written|new|delta|amount|by";
  private static final String OUTPUT =
      "out(put|come)?|result|res|ret(val)?|return\\w*|resp|response|reply|read|observed|got|items";
  private final Sample sample;
  private final Signatures signatures;
  private final boolean needsProcesses;
  private final Proposal proposal;
  private final UnclearValues unclear;
  private final Map<String, List<Map<String, Object>>> calls = new LinkedHashMap<>();

  /** Whether invocations and completions have separate records. */
  private boolean hasEvents;

  public Advice(Sample sample, Mapping mapping, FieldMapping given) {
    this.sample = sample;
    signatures = mapping.signatures();
    needsProcesses = mapping.traits().contains(Mapping.Trait.PROCESSES);
    proposal =
        new Proposal(
            sample.names().stream().filter(name -> !given.isNamed(name)).toList(),
            mapping.options().fields());
    unclear = new UnclearValues(new Translations(mapping.options().types().keySet()));
  }

  /** Returns the advice as further lines of an error, or an empty text. */
  public String text() {
    Predicate<Object> isKnown =
        f -> f instanceof String s && (signatures.of(s).isPresent() || Words.isFunction(s));
    Predicate<String> hasFunctions =
        name -> 2 * sample.count(name, isKnown) >= sample.count(name, any -> true);
    proposal.choose(Meaning.F, hasFunctions, FUNCTION, "method|fn|func|verb|kind|type|name");
    proposal.choose(
        Meaning.F, name -> Words.has(name, FUNCTION + "|f|function") && !Words.has(name, ID));
    String function = proposal.field(Meaning.F);
    if (!function.isEmpty()) {
      proposal.choose(Meaning.TYPE, this::hasInvocations, "event|ev|phase|type|kind|dir");
      // A message such as "acquire begin" is both the function and the type.
      boolean isMessage = sample.count(function, f -> !("" + f).contains(" ")) == 0;
      proposal.set("type", isMessage && hasInvocations(function) ? function : "");
      hasEvents = hasInvocations(proposal.field(Meaning.TYPE));
      new TimeAdvice(sample, proposal, hasEvents).propose();
      proposal.choose(
          Meaning.PROCESS, name -> Words.has(name, PROCESS) && isSequential(name), "client");
      proposal.choose(
          Meaning.PROCESS, name -> hasEvents && Words.has(name, ID + "|req") && isSequential(name));
      proposal.choose(Meaning.KEY, this::couldBeKey, "key");
      groupBy(function);
      proposal.choose(
          hasEvents ? Meaning.ERROR : Meaning.TYPE, this::isStatus, "status", "code|rc", "ok");
      proposal.choose(Meaning.ERROR, name -> Words.has(name, Words.ERROR));
      proposal.choose(Meaning.ERROR, this::isReason);
      data();
      calls.keySet().forEach(this::askAbout);
    }
    return proposal.text() + unclear.text();
  }

  private void groupBy(String function) {
    var pending = new HashMap<@Nullable Object, Object>();
    for (var row : sample.rows) {
      // A response may leave the function to its request.
      Object client = row.get(proposal.field(Meaning.PROCESS));
      Object f = row.getOrDefault(function, hasEvents ? pending.get(client) : null);
      if (f != null) {
        pending.put(client, f);
        calls.computeIfAbsent("" + f, none -> new ArrayList<>()).add(row);
      }
    }
  }

  private boolean couldBeKey(String name) {
    return Words.has(
            Words.last(name),
            2 * values(sample.rows, name).size() < sample.rows.size() ? KEY : "key|k")
        && !Words.has(name, "idempotency|api|partition|routing");
  }

  private static boolean isInvocation(@Nullable Object word) {
    return Outcome.of(word) == Outcome.INVOCATION;
  }

  private boolean hasInvocations(String name) {
    long invocations = sample.count(name, Advice::isInvocation);
    return 3 * invocations >= sample.count(proposal.field(Meaning.F), any -> true)
        && invocations < sample.count(name, any -> true);
  }

  /** Returns whether the operations that have equal values in a field do not overlap. */
  private boolean isSequential(String client) {
    var previous = new HashMap<@Nullable Object, Map<String, Object>>();
    BiPredicate<Map<String, Object>, Map<String, Object>> beginsEarly =
        (one, other) ->
            hasEvents
                ? isInvocation(one.get(proposal.field(Meaning.TYPE)))
                : TimeAdvice.time(one, proposal.field(Meaning.START))
                    < TimeAdvice.time(other, proposal.field(Meaning.END));
    for (var row : sample.rows.subList(0, Math.min(sample.rows.size(), Sample.CONSECUTIVE))) {
      var last = previous.put(row.get(client), row);
      if (last != null
          && beginsEarly.test(row, last)
          && beginsEarly.test(last, row)
          && !areOfOnePoll(last, row)) {
        String fix =
            needsProcesses
                ? "record concurrent operations with different values in that field"
                : "--field process= means none";
        proposal.ask("the operations of one " + client + " overlap; " + fix);
        return false;
      }
    }
    return true;
  }

  private boolean areOfOnePoll(Map<String, Object> one, Map<String, Object> other) {
    return LogFields.areExpected(signatures)
        && !hasEvents
        && "poll".equals(one.get(proposal.field(Meaning.F)))
        && Stream.of(Meaning.F, Meaning.START, Meaning.END)
            .map(proposal::field)
            .allMatch(field -> Objects.equals(one.get(field), other.get(field)));
  }

  /** Returns the requests or the responses among some records. A whole operation is both. */
  private List<Map<String, Object>> side(List<Map<String, Object>> some, boolean areRequests) {
    return some.stream()
        .filter(
            row -> !hasEvents || isInvocation(row.get(proposal.field(Meaning.TYPE))) == areRequests)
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
        (isNamed || values(sample.rows, name).size() > 1)
            && (ofReads.stream().anyMatch(isOk) || ofReads.stream().allMatch(Outcome::isNegative));
    return !Words.isDescriptive(name)
        && !Words.has(name, Words.ERROR)
        && sample.count(name, any -> true) >= 0.9 * responses(any -> true).size()
        && (sample.count(name, isOk) == 0 ? isNamed : hasWords);
  }

  private boolean isReason(String name) {
    return Words.has(name, Words.REASON)
        && sample.count(name, Outcomes::isError) < responses(any -> true).size()
        && sample.count(name, Outcome::isNegative) > 0;
  }

  /** Returns the fields that could hold data, and that have more than the zero of a struct. */
  private List<String> filled(List<Map<String, Object>> some) {
    return proposal.free().stream()
        .filter(name -> !Words.isDescriptive(name))
        .filter(name -> !Words.has(name, "id|bytes|size|len|time|version|rev"))
        .filter(name -> !List.of("", 0L, false).containsAll(values(some, name)))
        .toList();
  }

  private void data() {
    var inputs = new LinkedHashMap<String, String>();
    calls.forEach((f, some) -> {
      Role role = signatures.role(f);
      var fields = new ArrayList<>(filled(role == Role.READ ? List.of() : side(some, true)));
      fields.removeIf(name -> Words.has(name, OUTPUT) && !Words.has(name, INPUT));
      String from = only(fields, "from|old|expected|expect|exp|prev|compare|cmp");
      fields.remove(from);
      String to = only(fields, "new|to", VALUE, INPUT + "|" + VALUE);
      inputs.put(f, role == Role.WRITE || from.isEmpty() || to.isEmpty() ? to : from + "," + to);
      var present = proposal.free().stream().filter(name -> !values(some, name).isEmpty()).toList();
      String flag = only(present, "ok|succe\\w+|swapped|applied|affected|acquired|granted");
      proposal.set(f + ".output", role.isConditional() ? flag : "");
    });
    String output = only(filled(responses(Role.READ::equals)), OUTPUT + "|" + VALUE, VALUE);
    String input =
        inputs.values().stream().filter(proposal.free()::contains).findFirst().orElse("");
    boolean isOne = input.equals(output);
    proposal.set(isOne || Meaning.ofField(input) == Meaning.VALUE ? "value" : "input", input);
    proposal.set(isOne || Meaning.ofField(output) == Meaning.VALUE ? "value" : "output", output);
    inputs.forEach((f, own) -> proposal.set(f + ".input", own.equals(input) ? "" : own));
  }

  /** Lists the types and errors of a function, and those of its results that may be no data. */
  private void askAbout(String f) {
    var known = signatures.of(f);
    if (known.isPresent() && known.get().isSynonym()) {
      proposal.rename(f, known.get().name());
    } else if (known.isEmpty()
        && calls.keySet().stream().anyMatch(g -> signatures.of(g).isPresent())) {
      proposal.ask("--rename " + FieldMapping.quoted(f + "=FUNCTION") + ", or --ignore");
    }
    String error = proposal.field(Meaning.ERROR);
    String output = proposal.fieldOr("output", proposal.field(Meaning.VALUE));
    var some = calls.getOrDefault(f, List.of());
    unclear.add(
        f, some, proposal.field(Meaning.TYPE), "", word -> Outcomes.standard("" + word) == null);
    unclear.add(
        f, some, error, "", word -> Outcomes.isError(word) || !Words.has(error, Words.ERROR));
    unclear.add(
        f, some, proposal.fieldOr(f + ".output", ""), f + ".", word -> !(word instanceof Boolean));
    unclear.add(
        f, some, output, f + ".", word -> word instanceof String && Outcome.isNegative(word));
    unclear.add(
        f,
        some,
        output,
        f + ".",
        word -> signatures.role(f) == Role.READ && ("" + word).matches("-?"));
  }
}
