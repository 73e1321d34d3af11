package dev.ordeal.history.formats;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.Words.Outcome;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The part of the {@link Advice} that concerns the arguments and the results of each function. */
record ValueAdvice(Proposal proposal, OutcomeAdvice outcomes) {
  private static final String VALUE = "value|val|v|data|payload|body|item|element|elem|member";
  private static final String INPUT =
      "input|in|args?|argument|param|req|request|write|written|new|delta|amount|by";
  private static final String OUTPUT =
      "output|out|result|res|ret|retval|returned|resp|response|reply"
          + "|read|observed|got|items|members";
  private static final String EXPECTED = "from|old|expected|expect|exp|prev|compare|cmp";

  void map(Map<String, List<Map<String, Object>>> calls) {
    var fields =
        proposal
            .free(Meaning.VALUE, Meaning.INPUT, Meaning.OUTPUT)
            .filter(
                name -> !Words.has(name, Words.DESCRIPTIVE + "|id|bytes|size|len|time|version|rev"))
            .toList();
    var reads =
        calls.keySet().stream()
            .filter(proposal.signatures::isRead)
            .flatMap(f -> calls.getOrDefault(f, List.of()).stream())
            .filter(outcomes::isResponse)
            .toList();
    var updates =
        calls.keySet().stream()
            .filter(f -> !proposal.signatures.isRead(f))
            .flatMap(f -> calls.getOrDefault(f, List.of()).stream())
            .filter(outcomes::isRequest)
            .toList();
    var inputs = new LinkedHashMap<String, String>();
    var written = new HashSet<>();
    calls.forEach(
        (f, rows) -> {
          var requests = rows.stream().filter(outcomes::isRequest).toList();
          String input =
              proposal.signatures.isRead(f) || Words.isDelete(f)
                  ? ""
                  : input(f, filled(fields, requests));
          if (!input.isEmpty()) {
            inputs.put(f, input);
            written.addAll(Proposal.values(input.substring(input.indexOf(',') + 1), requests));
          }
        });
    String output =
        proposal.isDeclared(Meaning.OUTPUT)
            ? proposal.field(Meaning.OUTPUT)
            : output(filled(fields, reads), reads, written);
    String input = inputs.values().stream().filter(fields::contains).findFirst().orElse("");
    if (input.equals(output)) {
      proposal.set(Meaning.VALUE, input);
    } else {
      proposal.set(proposal.isImplied(input, Meaning.VALUE) ? Meaning.VALUE : Meaning.INPUT, input);
      proposal.set(
          proposal.isImplied(output, Meaning.VALUE) ? Meaning.VALUE : Meaning.OUTPUT, output);
      if (!output.isEmpty() && !Proposal.values(input, reads).isEmpty()) {
        proposal.declare(Meaning.OUTPUT.word(), output);
      }
    }
    calls.forEach(
        (f, rows) -> {
          String own = inputs.getOrDefault(f, "");
          if (!own.isEmpty() && !own.equals(input)) {
            proposal.declare(f + ".input", own);
          }
          if (proposal.signatures.name(f).matches("cas|acquire|release")) {
            outcome(f, fields, rows.stream().filter(outcomes::isResponse).toList(), output);
          }
        });
    words(calls, output, written);
    if (calls.keySet().stream().noneMatch(Words::isDelete)) {
      initial(output, reads, written);
    }
    if (input.isEmpty() && output.isEmpty()) {
      // Under any name, the values are what each update has anew, and what the reads have again.
      proposal.choose(
          Meaning.VALUE,
          proposal
              .free()
              .filter(
                  name ->
                      2 * Proposal.values(name, updates).size() > updates.size()
                          && Advice.mostly(
                              Proposal.values(name, reads),
                              new HashSet<>(Proposal.values(name, updates))::contains)),
          ".*");
    }
  }

  /** Returns the fields that hold more than a zero value in some records. */
  private static List<String> filled(List<String> fields, List<Map<String, Object>> rows) {
    return fields.stream()
        .filter(name -> !List.of("", 0L, false).containsAll(Proposal.values(name, rows)))
        .toList();
  }

  private String input(String f, List<String> filled) {
    var fields =
        filled.stream().filter(name -> !Words.has(name, OUTPUT) || Words.has(name, INPUT)).toList();
    String from = Proposal.only(fields, EXPECTED);
    var others = fields.stream().filter(name -> !name.equals(from)).toList();
    String value =
        first(
            Proposal.only(others, "new|to"),
            Proposal.only(others, VALUE),
            Proposal.only(others, INPUT + "|" + VALUE));
    return !proposal.signatures.name(f).equals("cas")
        ? (from.isEmpty() ? value : "")
        : from.isEmpty() || value.isEmpty() ? value : from + "," + value;
  }

  /** The results of reads are mostly values that were written. */
  private static String output(
      List<String> fields, List<Map<String, Object>> reads, Set<Object> written) {
    var showing =
        fields.stream()
            .filter(name -> Advice.mostly(Proposal.values(name, reads), written::contains))
            .toList();
    return first(
        Proposal.only(showing, OUTPUT + "|" + VALUE), Proposal.only(fields, OUTPUT + "|" + VALUE));
  }

  private static String first(String... names) {
    return Stream.of(names).filter(name -> !name.isEmpty()).findFirst().orElse("");
  }

  /** Finds the boolean that says whether a conditional operation succeeded. */
  private void outcome(
      String f, List<String> fields, List<Map<String, Object>> responses, String output) {
    var flags =
        fields.stream()
            .filter(
                name ->
                    !Proposal.values(name, responses).isEmpty()
                        && List.of(true, false, 0L, 1L)
                            .containsAll(Proposal.values(name, responses)))
            .toList();
    String answer =
        Proposal.only(
            flags,
            "ok|success|succeeded|swapped|applied|affected|acquired|granted|released|" + OUTPUT);
    if (!answer.isEmpty()
        && !answer.equals(output)
        && !proposal.isImplied(answer, Meaning.OUTPUT)) {
      proposal.declare(f + ".output", answer);
    }
    if (Proposal.values(answer, responses).contains(1L)) {
      proposal.translate(f + ".0", Type.FAIL);
      proposal.translate(f + ".1", Type.OK);
    }
  }

  /** Translates the results that no client wrote, and that are status words or zero values. */
  private void words(
      Map<String, List<Map<String, Object>>> calls, String output, Set<Object> written) {
    boolean isRegister =
        calls.keySet().stream().anyMatch(f -> proposal.signatures.name(f).matches("write|put"));
    boolean deletes = calls.keySet().stream().anyMatch(Words::isDelete);
    outcomes.translate(
        calls,
        output,
        (f, word) -> {
          boolean isRead = proposal.signatures.isRead(f);
          boolean isConditional = proposal.signatures.name(f).matches("cas|acquire");
          if (written.contains(word)) {
            return null;
          } else if (isRead && isRegister && List.of("", "-", 0L, -1L).contains(word)) {
            return word instanceof String || deletes ? Type.OK : null;
          }
          return word instanceof String && (Outcome.isNegative(word) || isConditional)
              ? outcomes.meaningOf(f, word, output, calls)
              : null;
        });
  }

  /** Suggests an initial value that a read returns, and that no client ever writes. */
  private void initial(String output, List<Map<String, Object>> reads, Set<Object> written) {
    Stream.of(0L, -1L)
        .filter(
            zero ->
                proposal.signatures.lacksInitial()
                    && !written.contains(zero)
                    && Proposal.values(output, reads).contains(zero))
        .limit(1)
        .forEach(zero -> proposal.add("--initial", "" + zero));
  }
}
