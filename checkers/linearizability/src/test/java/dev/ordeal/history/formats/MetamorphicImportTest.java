package dev.ordeal.history.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Models;
import dev.ordeal.checkers.vocabulary.internal.VocabularySignatures;
import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * However a history is written, it keeps its verdict, or is rejected with the name of a field. With
 * options that explain its fields, it is never rejected. The printed advice leads to no wrong
 * verdict.
 */
@Tag("ci")
class MetamorphicImportTest {
  private static final int CLIENTS = 3;
  private static final int KEYS = 3;
  private static final Checker CHECKER =
      Linearizable.of(Models.named("cas-register-store").orElseThrow()).withoutExplanation();
  private static final Signatures SIGNATURES = new VocabularySignatures(CHECKER.vocabulary());
  private static final Pattern OPTION = Pattern.compile("--(\\S+) ('[^']*'|\\S+)");

  @Test
  void a_history_keeps_its_verdict_or_is_rejected_with_the_cause() throws IOException {
    check(0, 200);
  }

  static void check(long from, long to) throws IOException {
    var outcomes = new HashSet<Object>();
    for (long seed = from; seed < to; seed++) {
      var random = new Random(seed * 0x9E3779B97F4A7C15L);
      boolean isStale = random.nextBoolean();
      var rendering = new Rendering(random);
      Map<String, String> texts = rendering.files(store(random, isStale));
      var files = new TreeMap<String, byte[]>();
      for (var text : texts.entrySet()) {
        files.put(text.getKey(), rendering.bytes(text.getValue()));
      }
      Validity known = isStale ? Validity.INVALID : Validity.VALID;
      String what = "seed " + seed + ":\n" + texts;
      assertThat(outcome(files, rendering.mapping(SIGNATURES))).as("%s", what).isEqualTo(known);
      Object plain = outcome(files, following(""));
      if (plain instanceof String question) {
        assertThat(rendering.subjects()).as("%s%s", what, question).anyMatch(question::contains);
        outcomes.add("rejected");
        for (Mapping advised :
            List.of(following(question), rendering.translating(following(question)))) {
          if (outcome(files, advised) instanceof Validity validity) {
            assertThat(validity).as("%s%s", what, question).isEqualTo(known);
            outcomes.add("advised " + validity);
          }
        }
      } else {
        assertThat(plain).as("%s", what).isEqualTo(known);
        outcomes.addAll(List.of(known, rendering.syntax, rendering.layout));
      }
    }
    assertThat(outcomes)
        .contains(Validity.VALID, Validity.INVALID, "rejected", "advised VALID", "advised INVALID")
        .containsAll(List.of(Rendering.Syntax.values()))
        .containsAll(List.of(Rendering.Layout.values()));
  }

  /** Returns the options that a rejection suggests. */
  private static Mapping following(String message) {
    var options = ImportOptions.standard();
    String advice = message.lines().filter(line -> line.startsWith("  --")).findFirst().orElse("");
    for (Matcher option = OPTION.matcher(advice); option.find(); ) {
      assertThat(option.group(1)).as(advice).isEqualTo("field");
      String[] sides = option.group(2).replace("'", "").split("=", -1);
      options = options.withField(sides[0], sides[1]);
    }
    return new Mapping(options, Map.of(), SIGNATURES, Set.of());
  }

  /** Returns VALID, INVALID, or the text of a question. */
  private static Object outcome(Map<String, byte[]> files, Mapping mapping) throws IOException {
    try {
      var read =
          mapping.read(
              List.copyOf(files.keySet()), name -> new ByteArrayInputStream(files.get(name)), null);
      Verdict verdict = Judge.verdictOfFile(read, CHECKER);
      return verdict.validity() == Validity.UNKNOWN ? verdict.reason() : verdict.validity();
    } catch (MalformedHistoryException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Runs clients against a correct store, whose values are as small as its keys. A stale read may
   * follow, which only real time and the keys reveal.
   */
  static History store(Random random, boolean isStale) {
    var ops = new ArrayList<Op>();
    var state = new HashMap<Long, Long>();
    var open = new HashMap<Integer, Op>();
    for (int left = 4 + random.nextInt(25); left > 0 || !open.isEmpty(); ) {
      int process = random.nextInt(CLIENTS);
      Op invocation = open.remove(process);
      if (invocation != null) {
        ops.add(completion(invocation, state, random));
      } else if (left-- > 0) {
        open.put(process, invocation(random).withProcess(process));
        ops.add(open.get(process));
      }
    }
    Op first = op("write", 0, 7L).withProcess(0);
    Op second = op("write", 0, 8L).withProcess(0);
    Op other = op("write", 1, 7L).withProcess(2);
    Op read = op("read", 0, null).withProcess(1);
    ops.addAll(List.of(first, first.ok(), second, second.ok(), other, other.ok(), read));
    Object old = random.nextBoolean() ? null : 7L;
    ops.add(read.ok(Arrays.asList(0L, isStale ? old : (Object) 8L)));
    var history = History.builder();
    ops.forEach(op -> history.add(op.withTime(history.size() * 1_000_000L)));
    return history.build();
  }

  private static Op op(String f, long key, @Nullable Object value) {
    return Op.invoke(f, Arrays.asList(key, value));
  }

  private static Op invocation(Random random) {
    long key = random.nextInt(KEYS);
    return switch (random.nextInt(3)) {
      case 0 -> op("read", key, null);
      case 1 -> op("write", key, (long) random.nextInt(KEYS));
      default -> op("cas", key, List.of(random.nextInt(KEYS), random.nextInt(KEYS)));
    };
  }

  private static Op completion(Op op, Map<Long, Long> state, Random random) {
    if (!(op.value() instanceof List<?> pair && pair.get(0) instanceof Long key)) {
      throw new AssertionError(op);
    }
    Op failed = new Op(Op.UNPLACED, 0, op.process(), Op.Type.FAIL, op.f(), pair, null);
    if (random.nextInt(8) == 0) {
      return failed;
    } else if (pair.get(1) instanceof Long value) {
      state.put(key, value);
    } else if (pair.get(1) instanceof List<?> swap) {
      return state.replace(key, (Long) swap.get(0), (Long) swap.get(1)) ? op.ok() : failed;
    }
    return op.ok(Arrays.asList(key, state.get(key)));
  }
}
