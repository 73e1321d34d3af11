package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Everything that decides how a file is read: the user's options, and what the check expects.
 *
 * @param nilWords those words of {@link ImportOptions#types} that also make the result nil
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public record Mapping(
    ImportOptions options, Set<String> nilWords, Signatures signatures, Set<Trait> traits) {
  /** A property of the check that matters to the import. */
  public enum Trait {
    /** The session of a client continues after an indeterminate operation. */
    SESSIONS,
    /** The verdict depends on which client ran an operation. */
    PROCESSES,
    /** The model has registers, which start at nil only because no other value was specified. */
    DEFAULT_INITIAL
  }

  /**
   * A history, and how it was read.
   *
   * @param preview the first records, each followed by the ops that it became
   */
  public record Result(
      History history, List<String> notes, List<String> preview, List<Assumption> assumptions) {}

  /** Creates a mapping for no particular check. */
  Mapping(ImportOptions options) {
    this(options, Set.of(), Signatures.NONE, Set.of());
  }

  /** Returns a copy with other options. */
  public Mapping with(ImportOptions others) {
    return new Mapping(others, nilWords, signatures, traits);
  }

  /** Returns a copy in which a word means that an operation succeeded with the result nil. */
  public Mapping withNil(String word) {
    var all = new HashSet<>(nilWords);
    all.add(word);
    return new Mapping(options.withType(word, Type.OK), all, signatures, traits);
  }

  /** Reads a file in a format, or else in the detected one. Does not close the stream. */
  public Result read(InputStream in, @Nullable HistoryFormat format) throws IOException {
    var records = new OpRecords(this);
    HistoryFormat.read(in, format, records);
    return records.result();
  }
}
