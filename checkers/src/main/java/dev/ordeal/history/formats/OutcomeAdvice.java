package dev.ordeal.history.formats;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.Words.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Advice} that concerns types, errors and status words. */
final class OutcomeAdvice {
  private static final Pattern NOT_FOUND =
      Pattern.compile(
          "(?i)not.?found|no such|does not exist|mismatch|conflict|refused|rejected|timeout|timed"
              + " out|error|err");

  private static final String ANSWERS = "--failed-cas-answers";

  private final Proposal proposal;
  private boolean hasEvents;

  OutcomeAdvice(Proposal proposal) {
    this.proposal = proposal;
  }

  static boolean isEvent(Proposal proposal, Map<String, Object> row) {
    return Outcome.of(row.get(proposal.field(Meaning.TYPE))) != null
        || "info".equals(row.get(proposal.field(Meaning.TYPE)));
  }

  /** Finds the field that tells invocations from completions, and returns whether there is one. */
  boolean findEvents() {
    var ops =
        proposal.rows.stream().filter(row -> row.containsKey(proposal.field(Meaning.F))).toList();
    Predicate<String> hasInvocations =
        name ->
            3 * ops.stream().filter(row -> Outcome.of(row.get(name)) == Outcome.INVOCATION).count()
                    >= ops.size()
                && proposal.values(name).size() > 1;
    proposal.choose(
        Meaning.TYPE,
        proposal.free(Meaning.TYPE).filter(hasInvocations),
        "event|ev|phase|type|kind|dir");
    String type =
        proposal.choose(Meaning.TYPE, proposal.free(Meaning.TYPE).filter(hasInvocations), ".*");
    hasEvents = hasInvocations.test(type);
    for (Object word : hasEvents ? proposal.values(type) : List.of()) {
      if (Outcome.of(word) == Outcome.INVOCATION && OpTypes.standard("" + word) == null) {
        proposal.translate("" + word, Type.INVOKE);
      }
    }
    return hasEvents;
  }

  boolean isRequest(Map<String, Object> row) {
    return !hasEvents || !isResponse(row);
  }

  boolean isResponse(Map<String, Object> row) {
    return !hasEvents || Outcome.of(row.get(proposal.field(Meaning.TYPE))) != Outcome.INVOCATION;
  }

  /** Groups the records by their function, which a response may leave to its request. */
  Map<String, List<Map<String, Object>>> byFunction() {
    var calls = new LinkedHashMap<String, List<Map<String, Object>>>();
    var pending = new HashMap<Object, Object>();
    for (Map<String, Object> row : proposal.rows) {
      Object client =
          FieldMapping.parts(proposal.field(Meaning.PROCESS)).stream().map(row::get).toList();
      Object f =
          row.getOrDefault(
              proposal.field(Meaning.F), isEvent(proposal, row) ? pending.get(client) : null);
      if (f != null) {
        pending.put(client, f);
        calls.computeIfAbsent(f.toString(), any -> new ArrayList<>()).add(row);
      }
    }
    return calls;
  }

  /** Chooses the fields of the status and of the error, and translates their words. */
  void chooseFields(Map<String, List<Map<String, Object>>> calls) {
    var responses = calls.values().stream().flatMap(List::stream).filter(this::isResponse).toList();
    var statuses =
        proposal
            .free(Meaning.TYPE, Meaning.OUTPUT)
            .filter(name -> isStatus(name, responses))
            .toList();
    Meaning meaning = hasEvents ? Meaning.ERROR : Meaning.TYPE;
    for (String words : List.of("status|outcome", "result|code|rc|state", "ok|success", ".*")) {
      proposal.choose(meaning, statuses.stream(), words);
    }
    String status = proposal.field(meaning);
    var errors = proposal.free(Meaning.ERROR).filter(name -> Words.has(name, Words.ERROR)).toList();
    proposal.choose(
        Meaning.ERROR,
        errors.stream()
            .filter(
                name ->
                    responses.stream()
                        .allMatch(
                            row ->
                                Words.isError(row.get(name))
                                    || errors.stream()
                                        .noneMatch(other -> Words.isError(row.get(other)))))
            .limit(1),
        ".*");
    if (proposal.field(Meaning.TYPE).isEmpty()
        && (proposal.field(Meaning.START) + proposal.field(Meaning.DURATION)).isEmpty()
        && !proposal.field(Meaning.END).isEmpty()) {
      proposal.declare(Meaning.TYPE.word(), "");
    }
    String type = proposal.field(Meaning.TYPE);
    translate(
        calls,
        type,
        (f, word) -> OpTypes.standard("" + word) != null ? null : meaningOf(f, word, type, calls));
    if (!type.isEmpty() && responses.stream().anyMatch(row -> !row.containsKey(type))) {
      proposal.translate("", Type.INFO);
    }
    String error = proposal.field(Meaning.ERROR);
    boolean hasNil = responses.stream().anyMatch(row -> !row.containsKey(error));
    translate(
        calls,
        error,
        (f, word) -> {
          if (error.equals(status)) {
            return meaningOf(f, word, error, calls);
          } else if (!Words.isError(word)) {
            return hasNil && (word instanceof Map || word instanceof List) ? Type.INFO : null;
          }
          Type meant =
              Outcome.of(word) == Outcome.SUCCESS ? Type.INFO : meaningOf(f, word, error, calls);
          return meant == Type.INFO ? null : meant;
        });
    if (responses.stream()
        .anyMatch(
            row ->
                OpTypes.standard("" + row.get(type)) == Type.OK && Words.isError(row.get(error)))) {
      proposal.declare(Meaning.ERROR.word(), error);
    }
  }

  private boolean isStatus(String name, List<Map<String, Object>> responses) {
    List<Object> words = Proposal.values(name, responses);
    boolean isText = words.stream().allMatch(String.class::isInstance);
    long having = responses.stream().filter(row -> row.containsKey(name)).count();
    boolean isCode = Words.has(name, "status|code|rc|ok|success") && words.contains(0L);
    return !Words.has(name, Words.DESCRIPTIVE + "|" + Words.ERROR)
        && ((isText && words.size() > 1) || Words.has(name, Words.STATUS))
        && (isCode
            || (words.stream().anyMatch(word -> Outcome.of(word) == Outcome.SUCCESS)
                && Advice.mostly(words, word -> Outcome.of(word) != null)))
        && having >= responses.size() * 0.9;
  }

  /**
   * Returns the type that a word of a field means for a function. A failure is indeterminate,
   * unless only a comparison or a lock can have it.
   */
  @Nullable Type meaningOf(
      String f, Object word, String field, Map<String, List<Map<String, Object>>> calls) {
    Outcome outcome = Outcome.of(word);
    if (outcome == null && word instanceof Long code) {
      outcome =
          code == (Words.has(field, "ok|success") ? 1 : 0) ? Outcome.SUCCESS : Outcome.FAILURE;
    }
    if (outcome == null || outcome == Outcome.INVOCATION) {
      return null;
    }
    Predicate<String> isConditional =
        one -> proposal.signatures.name(one).matches("cas|acquire|release");
    boolean isRefusal =
        ("" + word).matches("(?i)0|f|false|fail|failed")
            && calls.keySet().stream()
                .allMatch(
                    one ->
                        isConditional.test(one)
                            || !Proposal.values(field, calls.getOrDefault(one, List.of()))
                                .contains(word));
    if (isRefusal
        && proposal.signatures.name(f).equals("cas")
        && !("" + word).startsWith("fail")
        && !proposal.arguments.contains(ANSWERS)
        && !proposal.options.isFailedCasAnswer()) {
      proposal.arguments.add(ANSWERS);
    }
    return switch (outcome) {
      case MISSING ->
          proposal.signatures.isRead(f) || Words.isDelete(f)
              ? Type.OK
              : isConditional.test(f) ? Type.FAIL : Type.INFO;
      case NO_EFFECT -> Type.FAIL;
      case FAILURE -> isRefusal ? Type.FAIL : Type.INFO;
      default -> Type.OK;
    };
  }

  /**
   * Translates the words of a field in the responses: once, or for each function if those differ.
   */
  void translate(
      Map<String, List<Map<String, Object>>> calls,
      String field,
      BiFunction<String, Object, @Nullable Type> meaning) {
    var words = new LinkedHashMap<String, Map<String, @Nullable Type>>();
    calls.forEach(
        (f, rows) -> {
          for (Object word :
              Proposal.values(field, rows.stream().filter(this::isResponse).toList())) {
            words
                .computeIfAbsent(pattern(word), any -> new LinkedHashMap<>())
                .put(f, meaning.apply(f, word));
          }
        });
    boolean isType =
        field.equals(proposal.field(Meaning.TYPE)) || field.equals(proposal.field(Meaning.ERROR));
    words.forEach(
        (word, types) ->
            types.forEach(
                (f, type) -> {
                  boolean isCommon =
                      new HashSet<>(types.values()).size() == 1
                          && (isType || word.matches(".*[A-Za-z].*"));
                  if (type != null) {
                    proposal.translate(isCommon ? word : f + "." + word, type);
                  }
                }));
  }

  /** A message that names a key or a time is matched by its telling part. */
  private static String pattern(Object word) {
    String text = word.toString();
    Matcher telling = NOT_FOUND.matcher(text);
    return text.matches("(?s).*[0-9='\"].*|.* .* .* .*") && telling.find()
        ? "*" + telling.group() + "*"
        : text;
  }

  /**
   * Ignores the fields that only repeat what the function, the outcome and a missing result say.
   */
  void ignoreRedundant() {
    var known = Stream.of(Meaning.F, Meaning.TYPE, Meaning.ERROR).map(proposal::field).toList();
    Function<Map<String, Object>, Object> group =
        row ->
            Stream.concat(
                    known.stream().map(name -> "" + row.get(name)),
                    Stream.of(Meaning.OUTPUT, Meaning.VALUE)
                        .map(
                            one ->
                                ""
                                    + !List.of("", 0L)
                                        .contains(row.getOrDefault(proposal.field(one), ""))))
                .toList();
    var groups = proposal.rows.stream().collect(Collectors.groupingBy(group)).values();
    proposal.free().toList().stream()
        .filter(
            name ->
                4 * groups.size() <= proposal.rows.size() && !Words.has(name, Words.DESCRIPTIVE))
        .filter(
            name ->
                groups.stream()
                    .allMatch(
                        rows ->
                            rows.stream().map(row -> "" + row.get(name)).distinct().count() == 1))
        .filter(
            name ->
                groups.stream().map(rows -> "" + rows.get(0).get(name)).distinct().count() > 1
                    && (proposal.values(name).stream()
                            .noneMatch(word -> word instanceof String && Outcome.isNegative(word))
                        || !proposal.field(Meaning.ERROR).isEmpty()
                        || !proposal.field(Meaning.TYPE).isEmpty()))
        .forEach(proposal::ignore);
  }
}
