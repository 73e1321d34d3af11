package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories as Jepsen, Knossos and Elle read them: to these, they say what they say to
 * Ordeal.
 *
 * <p>Knossos judges a write by the value of its completion, wants a failed op to repeat what was
 * asked, and knows a compare-and-set that did not find its value only as a fail. Elle takes what
 * may have been written from the info. {@link Ties} gives the order of the lines. What Ordeal said
 * itself, where it is something else, stands in a field {@code :ordeal}, which only Ordeal reads.
 */
final class EdnExport {
  /** What Knossos' models take from the completion, though it is an input. */
  private static final Set<String> ECHOED = Set.of("write", "cas", "add", "enqueue");

  private final History history;
  private final Appendable out;
  private int lines;
  private int openNemesisOps;

  private EdnExport(History history, Appendable out) {
    this.history = history;
    this.out = out;
  }

  /** Writes an op a line. */
  static void write(History history, Appendable out) throws IOException {
    var export = new EdnExport(history, out);
    try {
      Ties.inLines(history, export::line);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void line(int at) {
    Op op = history.get(at);
    var own = new LinkedHashMap<String, @Nullable Object>();
    Type type = op.isNemesis() ? Type.INFO : op.type();
    Object value = op.value();
    if (lines != at) {
      own.put("index", (long) at);
    }
    if (op.isNemesis()) {
      // Every op of Jepsen's nemesis is an info, which is ambiguous if ops overlap.
      if (op.type() == Type.INVOKE && openNemesisOps > 0) {
        own.put("type", "invoke");
      }
      openNemesisOps += op.type() == Type.INVOKE ? 1 : -1;
    }
    if (repeatsInput(op)) {
      value = history.value(history.partner(at));
    }
    if (type == Type.OK && op.f().equals("cas") && isNo(op.value())) {
      type = Type.FAIL;
      own.put("type", "ok");
    }
    if (!Objects.equals(value, op.value())) {
      own.put("value", op.value());
    }
    boolean isTied = at > 0 && history.time(at - 1) == op.time();
    try {
      out.append(line(op, isTied, type, value, own));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    lines++;
  }

  private static boolean repeatsInput(Op op) {
    return !op.isNemesis()
        && (op.type() == Type.FAIL
            || op.type() == Type.INFO && op.value() == null
            || op.type() == Type.OK && ECHOED.contains(op.f()));
  }

  /** Whether a compare-and-set answers that it did not find its value, perhaps of a key. */
  private static boolean isNo(@Nullable Object answer) {
    return Boolean.FALSE.equals(answer)
        || answer instanceof List<?> pair && pair.size() == 2 && Boolean.FALSE.equals(pair.get(1));
  }

  private StringBuilder line(
      Op op, boolean isTied, Type type, @Nullable Object value, Map<String, ?> own) {
    var line = new StringBuilder();
    line.append("{:index ").append(lines).append(", :time ").append(op.time());
    if (isTied) {
      line.append(", :tied true");
    }
    line.append(", :process ").append(op.isNemesis() ? ":nemesis" : op.process());
    line.append(", :type :").append(type.name().toLowerCase(Locale.ROOT)).append(", :f ");
    EdnPrinter.name(line, op.f());
    EdnPrinter.value(line.append(", :value "), value);
    if (op.error() != null) {
      EdnPrinter.value(line.append(", :error "), op.error());
    }
    if (!own.isEmpty()) {
      EdnPrinter.value(line.append(", :ordeal "), own);
    }
    return line.append("}\n");
  }
}
