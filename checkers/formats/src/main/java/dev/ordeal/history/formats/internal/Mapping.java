package dev.ordeal.history.formats.internal;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.mapping.Outcomes;
import dev.ordeal.history.formats.internal.readers.OpRecords;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Everything that decides how a file is read: the user's options, and what the check expects.
 *
 * @param results the result, nil or a boolean, that some words of {@link ImportOptions#types} mean
 */
public record Mapping(
    ImportOptions options,
    Map<String, Optional<Boolean>> results,
    Signatures signatures,
    Set<Trait> traits) {
  /** A property of the check that matters to the import. */
  public enum Trait {
    /** The session of a client continues after an indeterminate operation. */
    SESSIONS,

    /** The verdict depends on which client ran an operation. */
    PROCESSES,

    /** The user has specified the initial value. */
    GIVEN_INITIAL
  }

  /**
   * A history, and how it was read.
   *
   * @param preview the first records, each followed by the ops that it became
   * @param doubts the assumptions that could cause a false pass, rather than a false alarm
   * @param limitations what the file has that no checker uses
   * @param places returns where the file has the op at a position, such as "line 4"
   * @param callers the client of each process that stands in for one
   * @param typing converts the value of an option to EDN, with the type that it would have in the
   *     file
   */
  public record Details(
      History history,
      List<String> notes,
      List<String> limitations,
      List<String> preview,
      List<Assumption> assumptions,
      List<Assumption> doubts,
      IntFunction<String> places,
      UnaryOperator<String> typing,
      Map<Integer, Integer> callers) {}

  /** Opens a file by its name. */
  public interface Opener {
    InputStream open(String name) throws IOException;
  }

  /** Creates a mapping for no particular check. */
  public Mapping(ImportOptions options) {
    this(options, Map.of(), Signatures.NONE, Set.of());
  }

  /**
   * Returns a copy in which a word means a type, or else success with the result nil, true or
   * false.
   *
   * @throws IllegalArgumentException if it means anything else
   */
  public Mapping translating(String word, String meaning) {
    var all = new HashMap<>(results);
    Type type = Outcomes.standard(meaning);
    if (type == null && !meaning.matches("nil|true|false")) {
      throw new IllegalArgumentException(
          "--type must translate to invoke, ok, fail, info, nil, true or false, but was \"%s\""
              .formatted(meaning));
    } else if (type == null) {
      all.put(word, meaning.equals("nil") ? Optional.empty() : Optional.of(meaning.equals("true")));
    }
    return new Mapping(
        options.withType(word, type == null ? Type.OK : type), all, signatures, traits);
  }

  /** Reads a file for a check. Does not close the stream. */
  public Details details(InputStream in, @Nullable HistoryFormat format) throws IOException {
    var records = new OpRecords(this);
    HistoryFormat.read(in, format, records);
    return records.result();
  }

  /** Reads the files of one run, such as one for each client, as one history. Closes them. */
  public Details read(List<String> names, Opener files, @Nullable HistoryFormat format)
      throws IOException {
    var records = new OpRecords(this);
    for (String name : names) {
      records.beginFile(names.size() > 1 ? name : "");
      try (InputStream in = files.open(name)) {
        HistoryFormat.read(in, format, records);
      } catch (MalformedHistoryException e) {
        throw names.size() > 1 ? new MalformedHistoryException(name + ": " + e.getMessage(), e) : e;
      }
    }
    return records.result();
  }
}
