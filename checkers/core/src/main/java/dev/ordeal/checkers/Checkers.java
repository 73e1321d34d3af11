package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.internal.registry.CheckerRegistry;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.checkers.vocabulary.internal.VocabularySignatures;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.Mapping;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The registry of named checkers: the built-in ones and those of {@link CheckerProvider}s. It also
 * checks history files.
 */
public final class Checkers {

  private Checkers() {}

  /**
   * Returns the checker with the given name, or empty if there is none. A stored run refers to its
   * checker by name. Names that contain parameters are resolved by {@code ServiceCheckers.named},
   * {@code ElectionCheckers.named}, {@code DetectorCheckers.named}, {@code RouteCheckers.named} and
   * {@code IsolationCheckers.named}.
   *
   * <p>The checker of a built-in model is named {@code linearizable-} plus the model's name, as in
   * {@code linearizable-register}.
   *
   * @throws IllegalStateException if two checkers have the same name
   */
  public static Optional<Checker> named(String name) {
    return Optional.ofNullable(all().get(name))
        .<Checker>map(Supplier::get)
        .or(() -> CheckerRegistry.builtIn().parameterized(name));
  }

  /** Returns the names of all registered checkers in alphabetical order. */
  public static Set<String> names() {
    return Collections.unmodifiableSet(all().keySet());
  }

  /**
   * Imports a history file of any format and checks it, by the same rules as {@code ordeal check
   * --checker}, but without a time limit. The checker states the initial value, so that is no
   * assumption. Does not close the stream.
   *
   * <p>The verdict is {@code UNKNOWN} wherever that command is inconclusive: for example, if the
   * file has no operations, or if a violation rests on an assumption of the import. Its reason may
   * name options of the command, which correspond to those of {@link ImportOptions}. Its notes
   * state how the file was read.
   *
   * @throws MalformedHistoryException if the format is not recognised, the history is malformed, or
   *     a limit is exceeded
   */
  public static Verdict checkFile(InputStream in, ImportOptions options, Checker checker)
      throws IOException {
    Vocabulary expected = checker.vocabulary();
    var file =
        new Mapping(
                options, Map.of(), new VocabularySignatures(expected), ImportTraits.of(expected))
            .details(in, null);
    return Judge.withOutcome(Judge.verdictOfFile(file, checker))
        .withEvidence(Evidence.noting(Evidence.NoteKind.OBSERVATION, file.notes()));
  }

  private static Map<String, Supplier<Checker>> all() {
    var checkers = new TreeMap<>(CheckerRegistry.builtIn().all());
    for (CheckerProvider provider : ServiceLoader.load(CheckerProvider.class)) {
      if (checkers.put(provider.name(), provider::checker) != null) {
        throw new IllegalStateException(
            "two checkers are named "
                + provider.name()
                + ": rename the one provided by "
                + provider.getClass().getName());
      }
    }
    return checkers;
  }
}
