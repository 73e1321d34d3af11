package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.mapping.KeyedValues;
import dev.ordeal.history.formats.internal.readers.FromText;
import dev.ordeal.history.formats.internal.readers.OpForms;
import dev.ordeal.history.formats.internal.readers.OpRecords;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.EdnReader.Dialect;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.formats.internal.syntax.Ties;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes Porcupine's key-value logs, which have one op per line, such as {@code {:process
 * 0, :type :ok, :f :get, :key "7", :value ""}}.
 *
 * <p>The functions are {@code get}, {@code put} and {@code append}. The value of an op is a map
 * with the entries {@code key} and {@code value}, and the latter is null in the invocation of a
 * {@code get}. Lines are placed one millisecond apart. The matching model is {@code
 * key-value-store}.
 *
 * <p>Porcupine skips completions other than {@code :ok}, and treats their operations as having
 * taken effect. The lines of failed operations and of indeterminate reads are therefore written
 * with an additional field, which makes Porcupine skip them entirely.
 */
public final class PorcupineKv {

  /** Written where Porcupine expects the key, so that it skips the line. */
  private static final String UNCLAIMED = ", :claims nil";

  private PorcupineKv() {}

  /**
   * Parses a Porcupine key-value log.
   *
   * @throws MalformedHistoryException if an entry is not a key-value op or the history is not
   *     well-formed; the message names the line
   */
  public static History parse(String text) {
    return FromText.read(text, PorcupineKv::read);
  }

  /**
   * Reads a Porcupine key-value log to the end of the input. Does not close the reader.
   *
   * @throws MalformedHistoryException as for {@link #parse}, or if a limit is exceeded
   */
  public static History read(Reader in, Limits limits) throws IOException {
    return FromText.read(in, limits, PorcupineKv::read);
  }

  private static void read(InputStream in, OpRecords records) throws IOException {
    OpForms.read(in, Dialect.EDN, records, PorcupineKv::requireOp);
  }

  private static void requireOp(Tape tape, int at) {
    if (tape.kind(at) != Tape.MAP
        || !KeyedValues.FUNCTIONS.contains("" + tape.object(tape.find(at, "f")))
        || tape.isNil(tape.find(at, "key"))) {
      throw new MalformedHistoryException(
          "expected an op such as {:process 0, :type :invoke, :f :put, :key \"x\", :value \"1\"},"
              + " where :f is :get, :put or :append");
    }
  }

  /**
   * Returns a history in the format of Porcupine's tests, with one op per line and without nemesis
   * ops.
   *
   * @throws IllegalArgumentException if an op is not a key-value op; the message names the op
   */
  public static String print(History history) {
    return HistoryFormat.PORCUPINE_KV.text(history);
  }

  /** Writes one op per line. Writes nothing if {@link #print} would reject the history. */
  static void write(History history, Appendable out) throws IOException {
    var keys = new HashMap<String, Object>();
    for (int at = 0; at < history.size(); at++) {
      if (history.process(at) != Op.NEMESIS) {
        check(exported(history, at), keys);
      }
    }
    for (int at : Ties.order(history)) {
      if (history.process(at) != Op.NEMESIS) {
        out.append(line(exported(history, at), claims(history, at)));
      }
    }
  }

  /**
   * Returns an op with the value to write: the result of a successful get, and otherwise the input.
   */
  private static Op exported(History history, int at) {
    Op op = history.get(at);
    boolean isResult = op.type() == Type.OK && op.f().equals("get");
    return isResult || op.type() == Type.INVOKE
        ? op
        : op.withValue(history.value(history.partner(at)));
  }

  /** Returns whether an op's operation matters to a checker: it succeeded, or may have written. */
  private static boolean claims(History history, int at) {
    int end = history.type(at) == Type.INVOKE ? history.partner(at) : at;
    if (end < 0 || history.type(end) == Type.INFO) {
      return !history.f(at).equals("get");
    }
    return history.type(end) == Type.OK;
  }

  private static void check(Op op, Map<String, Object> keys) {
    Object key = part(op, "key", 0);
    Object value = part(op, "value", 1);
    if (!KeyedValues.FUNCTIONS.contains(op.f())
        || key == null
        || !(value instanceof String || value == null && op.f().equals("get"))) {
      throw new IllegalArgumentException(
          "op "
              + op.index()
              + " ("
              + EdnPrinter.shown(op.toString())
              + ") is not a key-value op: this format supports only get, put and append of {key"
              + " value} with a string value");
    }
    Object before = keys.putIfAbsent(text(key), key);
    if (before != null && !before.equals(key)) {
      throw new IllegalArgumentException(
          "key "
              + text(key)
              + " occurs both as a number and as a string, which this format cannot distinguish");
    }
  }

  private static @Nullable Object part(Op op, String name, int place) {
    if (op.value() instanceof Map<?, ?> pair) {
      return pair.get(name);
    }
    return op.value() instanceof List<?> pair && pair.size() == 2 ? pair.get(place) : null;
  }

  private static String text(Object key) {
    return key instanceof String text ? text : EdnPrinter.text(key);
  }

  private static StringBuilder line(Op op, boolean claims) {
    var line = new StringBuilder("{:process ").append(op.process());
    line.append(", :type :").append(op.type().name().toLowerCase(Locale.ROOT));
    line.append(", :f :").append(op.f());
    if (!claims) {
      line.append(UNCLAIMED);
    }
    Object value = part(op, "value", 1);
    if (op.f().equals("get")) {
      value = op.type() == Type.OK ? Objects.requireNonNullElse(value, "") : null;
    }
    Object key = Objects.requireNonNull(part(op, "key", 0));
    EdnPrinter.value(line.append(", :key "), text(key));
    EdnPrinter.value(line.append(", :value "), value);
    if (op.error() != null) {
      EdnPrinter.value(line.append(", :error "), op.error());
    }
    return line.append("}\n");
  }
}
