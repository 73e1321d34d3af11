package dev.ordeal.history.formats.internal.mapping;

import static dev.ordeal.history.formats.internal.syntax.Tape.ABSENT;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides the type of an op from its type word, its error and its result. Only the standard words
 * and those that options translate have a meaning. This class is mutable.
 */
public final class Outcomes {
  /** What programs write into the field of an error if there is none. */
  private static final Set<String> NO_ERRORS =
      Set.of("null", "<nil>", "", "-", "0", "false", "f", "none", "no", "ok", "n/a", "[]", "{}");

  /** The beginnings of a result that is more likely a status than data. */
  private static final Pattern STATUS =
      Pattern.compile(
          "(?i)\\W?(err|error|fail|failed|failure|info|timeout|timed out|unknown|success"
              + "|not.?found)(?![a-z0-9])");

  /** In place of the position of a result: the record has its own. */
  public static final int OWN = -2;

  private final Tape tape;
  private final FieldMapping fields;
  private final Mapping mapping;
  private final Translations translations;

  /** Whether the error field has a name such as {@code status}, and so may also report success. */
  private final boolean isErrorStatus;

  private final boolean isErrorInverted;
  private final boolean isErrorNamed;

  /** The position of the reason why the current record is no success. */
  private int error;

  /** The position of the value that was translated to the result. */
  private int source;

  /** The position of the result that the current record has by a translation, or {@link #OWN}. */
  private int result = OWN;

  private boolean hasNoError;
  private boolean hasEmptyError;
  private int errors;
  private String firstError = "";

  public Outcomes(Tape tape, FieldMapping fields, Mapping mapping) {
    this.tape = tape;
    this.fields = fields;
    this.mapping = mapping;
    translations = new Translations(mapping.options().types().keySet());
    String name = mapping.options().fields().get("error");
    isErrorNamed = name == null || Words.has(name, Words.ERROR);
    isErrorStatus = name != null && !isErrorNamed && Words.has(name, Words.STATUS);
    isErrorInverted = name != null && isErrorStatus && Words.has(name, "ok|success|succeeded");
  }

  /** Returns the type with this name, in any case, or null. */
  public static @Nullable Type standard(String word) {
    return switch (word) {
      case "invoke" -> Type.INVOKE;
      case "ok" -> Type.OK;
      case "fail" -> Type.FAIL;
      case "info" -> Type.INFO;
      default -> {
        String plain = word.strip().replace(":", "").toLowerCase(Locale.ROOT);
        yield plain.equals(word) ? null : standard(plain);
      }
    };
  }

  /** Like {@link #standard(String)} for a value on a tape. Returns null if that is not text. */
  public static @Nullable Type standard(Tape tape, int at) {
    return tape.kind(at) == Tape.STRING ? standard(tape.text(at)) : null;
  }

  public static boolean isError(@Nullable Object value) {
    return value != null && !NO_ERRORS.contains(value.toString().strip().toLowerCase(Locale.ROOT));
  }

  private @Nullable String word(int at, String f, boolean isWord) {
    return mapping.options().types().isEmpty()
        ? null
        : translations.word(tape.object(at), f, isWord);
  }

  /** Returns the type to which an option translates a value, or null, and notes its result. */
  private @Nullable Type translated(int at, String f, boolean isWord) {
    String word = word(at, f, isWord);
    if (word != null && mapping.results().containsKey(word)) {
      source = at;
      result = tape.size();
      tape.add(mapping.results().get(word).orElse(null));
    }
    return word == null ? null : mapping.options().types().get(word);
  }

  /** Returns the type that a value names, or null. */
  @Nullable Type find(int at, String f) {
    String word = word(at, f, true);
    return word != null ? mapping.options().types().get(word) : standard(tape, at);
  }

  /** Returns the type that a value names, or rejects it. */
  public Type named(int at, String f) {
    Type type = translated(at, f, true);
    type = type != null ? type : standard(tape, at);
    if (type != null) {
      return type;
    }
    String word = tape.isNil(at) ? "" : EdnPrinter.shown(tape.object(at));
    throw new Unmapped(
        ("type %s is unknown: write invoke, ok, fail (no effect) or info (indeterminate), or"
                + " translate it, with --type %s")
            .formatted(word.isBlank() ? "\"\"" : word, FieldMapping.quoted(word + "=TYPE")));
  }

  /** Returns the type of the current record. */
  public Type type(String f, Role role) {
    result = OWN;
    error = fields.at(Meaning.ERROR);
    int word = fields.at(Meaning.TYPE);
    Type given = word == ABSENT ? untyped(f) : named(word, f);
    if (given == Type.INVOKE) {
      return given;
    }
    boolean isStandard = standard(tape, word) == given;
    int own = tape.isNil(error) ? fields.at(Meaning.CAUSE) : error;
    hasNoError |=
        !isStandard
            && tape.kind(own) < Tape.LIST
            && (tape.isNil(own) || !isError(tape.object(own)));
    Type type = tape.isNil(own) ? given : byError(given, isStandard, own, f, role);
    if (type != Type.OK
        && word(own, f, true) == null
        && FailedOperations.observation(tape.object(own)) == null) {
      type = byOtherReason(type, f, role);
    }
    if (hasNoError && hasEmptyError) {
      throw new Unmapped(
          "some records have no error and others an empty collection: translate that, as in --type"
              + " '{}=info'");
    }
    return unlessMissing(type == Type.FAIL ? type : byResult(type, isStandard, f, role), role);
  }

  /** Returns the type of a tuple, given the positions of its type and its error. */
  public Type type(int word, int reason, String f, Role role) {
    Type given = named(word, "");
    result = OWN;
    error = reason;
    return given == Type.INVOKE || given == Type.OK || tape.isNil(error)
        ? given
        : unlessMissing(byError(given, true, error, f, role), role);
  }

  /** A failure may report an observation or a timeout in any field, which is then its error. */
  private Type byOtherReason(Type given, String f, Role role) {
    boolean mayObserve = role == Role.READ || role == Role.COMPARE;
    for (FieldMapping.Field field : fields.current()) {
      boolean isUnused = field.meanings.length == 0 && !field.isDismissed;
      boolean isResult =
          field.at == fields.at(Meaning.OUTPUT)
              || (mayObserve && field.at == fields.at(Meaning.VALUE));
      boolean isText = tape.kind(field.at) == Tape.STRING && (isUnused || isResult);
      boolean isNamed = isUnused && Words.has(field.name, Words.STATUS + "|" + Words.REASON);
      Object reason = isText || isNamed ? tape.object(field.at) : null;
      boolean isTimeout =
          isText
              && (Words.has("" + reason, Words.TIMEOUT)
                  || (isNamed && find(field.at, f) == Type.INFO));
      if ((mayObserve && FailedOperations.observation(reason) != null)
          || (isTimeout && tape.isNil(error))) {
        error = field.at;
        field.isReason = true;
        field.at = ABSENT;
        return byError(given, true, error, f, role);
      }
    }
    return given;
  }

  /** A comparison that found nil has failed. {@link FailedOperations} turns it into a read. */
  private Type unlessMissing(Type type, Role role) {
    boolean isMissing =
        role == Role.COMPARE
            && type == Type.OK
            && result >= 0
            && tape.isNil(result)
            && (source == error || Outcome.of(tape.object(source)) == Outcome.MISSING);
    error = isMissing ? source : error;
    return isMissing ? Type.FAIL : type;
  }

  /** Returns the position of the result that a translation gave the record, or {@link #OWN}. */
  public int result() {
    return result;
  }

  /** Returns the position of the current record's error. */
  public int error() {
    return error;
  }

  private Type untyped(String f) {
    Type translated = fields.has(Meaning.TYPE) ? translated(ABSENT, f, true) : null;
    if (translated != null) {
      return translated;
    } else if (fields.has(Meaning.TYPE)
        || (!fields.isDeclared(Meaning.TYPE)
            && fields.at(Meaning.START) == ABSENT
            && fields.at(Meaning.DURATION) == ABSENT)) {
      throw fields.missing(
          "no type",
          fields.has(Meaning.TYPE)
              ? "--type =TYPE to say what that means"
              : "--field type=NAME or, if each record is a completion, --field type=");
    }
    Meaning end =
        fields.has(Meaning.END) && !fields.has(Meaning.DURATION) ? Meaning.END : Meaning.DURATION;
    boolean isOpen = end == Meaning.DURATION && Objects.equals(tape.object(fields.at(end)), -1L);
    return fields.has(end) && (isOpen || tape.isNil(fields.at(end))) ? Type.INFO : Type.OK;
  }

  /** An error does not show whether the operation took effect, unless an option says so. */
  private Type byError(Type given, boolean isStandard, int error, String f, Role role) {
    Object text = tape.object(error);
    boolean isDeclared = fields.isDeclared(Meaning.ERROR);
    int before = result;
    // An option for results such as "" or 0 does not mean the lack of an error.
    boolean isNone =
        "".equals(text) || (isErrorNamed && tape.kind(error) < Tape.LIST && !isError(text));
    Type translated =
        isNone ? null : translated(error, f, isDeclared || tape.kind(error) >= Tape.LONG);
    if (translated == Type.FAIL || translated == Type.INFO) {
      return translated;
    } else if (result != before || (translated == Type.OK && given == Type.OK)) {
      return Type.OK;
    } else if (given == Type.OK
        && isErrorStatus
        && (isErrorInverted || (isError(text) && Outcome.of(text) == Outcome.SUCCESS))) {
      throw untranslated("the status", text, "has no type");
    } else if (!isError(text)) {
      hasEmptyError |= !isStandard && tape.kind(error) >= Tape.LIST;
      return given;
    }
    boolean isMissing = role == Role.READ && Outcome.of(text) == Outcome.MISSING;
    if (isMissing && !isStandard) {
      throw untranslated("the error", text, "could mean that the read found nothing");
    } else if (isMissing || given != Type.OK) {
      return given;
    } else if (isStandard && !isDeclared) {
      // In the histories of Jepsen and Ordeal, which have indexes, the type alone decides.
      if (fields.has(Meaning.INDEX) || !Outcome.isNegative(text)) {
        return given;
      }
      throw untranslated("the error", text, "contradicts the type ok");
    }
    firstError = errors++ == 0 ? EdnPrinter.shown("" + text) : firstError;
    return Type.INFO;
  }

  private Type byResult(Type given, boolean isStandard, String f, Role role) {
    int output = fields.at(Meaning.OUTPUT);
    int at = tape.isNil(output) && role == Role.READ ? fields.at(Meaning.VALUE) : output;
    boolean isText = tape.kind(at) == Tape.STRING;
    Type translated =
        result != OWN || (tape.isNil(at) && !namesNil(f))
            ? null
            : translated(at, f, isText && !tape.text(at).isEmpty());
    if (given == Type.INFO) {
      return translated == Type.FAIL ? translated : given;
    } else if (translated != null && translated != Type.INVOKE) {
      result = result == OWN ? ABSENT : result;
      return translated;
    } else if (isStandard || result != OWN || tape.isNil(output)) {
      return Type.OK;
    } else if (isText
        && !fields.isDeclared(Meaning.OUTPUT)
        && STATUS.matcher(tape.text(output)).lookingAt()) {
      String option = FieldMapping.option(Meaning.OUTPUT, fields.nameOf(Meaning.OUTPUT));
      throw untranslated(
          "the result",
          tape.text(output),
          "could be a status. If results are only data, use " + option);
    }
    return role == Role.LOCK && Boolean.FALSE.equals(tape.object(output)) ? Type.FAIL : Type.OK;
  }

  /**
   * An option with an empty word is meant for an empty type or text, and not for the result nil.
   */
  private boolean namesNil(String f) {
    return !Objects.requireNonNullElse(word(ABSENT, f, false), ".").endsWith(".");
  }

  private static Unmapped untranslated(String what, @Nullable Object word, String doubt) {
    return new Unmapped(
        "%s \"%s\" %s. Translate it to ok, nil, fail or info with %s"
            .formatted(
                what, EdnPrinter.shown("" + word), doubt, Translations.option("", word, "TYPE")));
  }

  /** Returns how many operations were made indeterminate by an error, if any were. */
  public Optional<String> note() {
    String note = "operations with an error, such as \"%s\", are indeterminate (%d)";
    return errors == 0 ? Optional.empty() : Optional.of(note.formatted(firstError, errors));
  }
}
