package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.EdnReader.Dialect;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ops in a history file in EDN or JSON. Each op is a map or a tuple. The ops may be at
 * the top level, inside collections, or in one field of a map that describes the whole test.
 */
final class OpForms {
  /** The leading fields of Ordeal's own JSON lines, which identify them even after reformatting. */
  private static final List<String> OWN = List.of("index", "time", "process", "type", "f");

  private final EdnReader forms;
  private final Dialect dialect;
  private final Importer importer;
  private final OpFields fields;
  private final LogLine messages;
  private boolean isOwn;
  private int count;

  private OpForms(Reader in, Dialect dialect, ImportOptions options) {
    forms = new EdnReader(in, options.limits().lineBytes(), dialect);
    this.dialect = dialect;
    importer = new Importer(options);
    fields = new OpFields(importer.clients());
    messages = new LogLine(importer.clients());
  }

  /** Reads to the end of the input. Does not close the reader. */
  static Imported read(Reader in, Dialect dialect, ImportOptions options) throws IOException {
    var ops = new OpForms(in, dialect, options);
    ops.all();
    return ops.importer.imported();
  }

  private void all() throws IOException {
    while (forms.hasNext()) {
      if (!forms.enter()) {
        add(forms.line(), forms.next());
        continue;
      }
      int line = forms.line();
      if (forms.leave()) {
        continue;
      }
      if (forms.isAtom()) {
        add(line, tuple());
        continue;
      }
      do {
        line = forms.line();
        add(line, forms.next());
      } while (!forms.leave());
    }
  }

  /** Reads the remaining items of a tuple that was entered. */
  private List<@Nullable Object> tuple() throws IOException {
    var tuple = new ArrayList<@Nullable Object>();
    do {
      tuple.add(forms.next());
    } while (!forms.leave());
    return tuple;
  }

  private void add(int line, @Nullable Object form) throws IOException {
    try {
      if (form instanceof Map<?, ?> map) {
        List<?> within = opsWithin(map);
        if (within.isEmpty()) {
          addMap(line, map);
        } else {
          for (Object op : within) {
            add(line, op);
          }
        }
      } else if (form instanceof List<?> tuple) {
        importer.add(fields.ofTuple(line, tuple));
      } else {
        throw new MalformedHistoryException(
            "expected an op: a map {:process 0, :type :invoke, :f :read, :value nil} or a tuple [0"
                + " :invoke :read nil]");
      }
    } catch (IllegalArgumentException e) {
      String because = String.valueOf(e.getMessage());
      throw new MalformedHistoryException(
          because.startsWith("line ") ? because : "line " + line + ": " + because, e);
    }
  }

  /** Returns the ops inside a map that describes a whole test, if exactly one field holds ops. */
  private static List<?> opsWithin(Map<?, ?> map) {
    if (map.containsKey("type")) {
      return List.of();
    }
    List<List<?>> histories = new ArrayList<>();
    for (Object value : map.values()) {
      if (value instanceof List<?> items
          && !items.isEmpty()
          && items.get(0) instanceof Map<?, ?> first
          && first.containsKey("type")) {
        histories.add(items);
      }
    }
    return histories.size() == 1 ? histories.get(0) : List.of();
  }

  private void addMap(int line, Map<?, ?> map) throws IOException {
    if (!map.containsKey("type") && map.get("message") instanceof String message) {
      // Jepsen can log JSON objects, most of which contain no op.
      messages.op(line, message).ifPresent(importer::add);
      return;
    }
    if (count == 0 && dialect == Dialect.JSON) {
      isOwn = map.keySet().stream().limit(OWN.size()).toList().equals(OWN);
      if (isOwn) {
        importer.keepTies();
      }
    }
    RecordedOp op = fields.ofMap(line, map);
    if (op.index() == 0) {
      // Another history begins here. The importer determines the order of all ops.
      count = 0;
    }
    if (isOwn && op.index() != count) {
      throw new MalformedHistoryException(
          "the index is "
              + op.index()
              + ", but should be "
              + count
              + ": a line is missing or out of order");
    }
    count++;
    importer.add(op);
  }
}
