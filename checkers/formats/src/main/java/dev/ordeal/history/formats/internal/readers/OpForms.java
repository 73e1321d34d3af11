package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.RecordedOp;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.EdnReader;
import dev.ordeal.history.formats.internal.syntax.EdnReader.Dialect;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.formats.internal.syntax.Template;
import dev.ordeal.history.internal.Delta;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records in a history file in EDN or JSON. Each is a map or a tuple. They may be at the
 * top level, inside collections, or in one field of a map that describes the whole test.
 */
public final class OpForms implements EdnReader.Items {
  /** The leading fields of Ordeal's own JSON lines, which identify them even after reformatting. */
  private static final List<String> OWN = List.of("index", "time", "process", "type", "f");

  private static final int TUPLE_ITEMS = 5;

  private final OpRecords records;
  private final Tape tape;
  private final EdnReader forms;
  private final boolean isJson;
  private final @Nullable ObjIntConsumer<Tape> validator;
  private @Nullable LogLine messages;

  private boolean isOwn;
  private boolean isJepsenLog;
  private long count;

  /** The field of the current form from which ops were taken. */
  private @Nullable String history;

  private OpForms(
      InputStream in,
      Dialect dialect,
      OpRecords records,
      @Nullable ObjIntConsumer<Tape> validator) {
    this.records = records;
    tape = records.tape;
    forms = new EdnReader(in, records.options().limits().lineBytes(), dialect, tape);
    isJson = dialect == Dialect.JSON;
    this.validator = validator;
  }

  /** Reads UTF-8 to its end. A validator, if there is one, may reject each record. */
  public static void read(
      InputStream in, Dialect dialect, OpRecords records, @Nullable ObjIntConsumer<Tape> validator)
      throws IOException {
    new OpForms(in, dialect, records, validator).all();
  }

  private void all() throws IOException {
    forms.offerItems(this);
    while (forms.hasNext()) {
      if (!forms.enter()) {
        next();
      } else if (!forms.leave()) {
        collection();
      }
    }
    if (isJepsenLog && messages != null) {
      messages.finish();
    }
  }

  private void collection() throws IOException {
    if (!forms.isAtom()) {
      do {
        next();
      } while (!forms.leave());
      return;
    }
    int line = forms.line();
    int tuple = tape.open(Tape.LIST);
    int items = 0;
    do {
      forms.next();
    } while (++items <= TUPLE_ITEMS && !forms.leave());
    tape.close(tuple, items);
    parsed(line, tuple);
  }

  private void next() throws IOException {
    int line = forms.line();
    Template known = forms.nextKnown();
    if (known == null) {
      parsed(line, forms.next());
    }
    for (; known != null; known = forms.nextKnown()) {
      repeated(forms.line(), known);
    }
  }

  private void parsed(int line, int form) throws IOException {
    boolean isOp = history == null;
    history = null;
    if (isOp) {
      add(line, form);
      // A file of ops is no description of a test, whatever their fields hold.
      forms.offerItems(null);
    }
    if (!isOp || records.isSampled() || !forms.keep(form)) {
      tape.truncate(form);
    }
  }

  private void repeated(int line, Template known) throws IOException {
    try {
      if (known.conversion == null) {
        add(line, known.at);
        boolean isOp = messages == null && tape.find(known.at, Delta.FIELD) == Tape.ABSENT;
        known.conversion = isOp && records.fields.isPlain() ? records.conversion() : any -> false;
      } else if (!known.conversion.test(line)) {
        add(line, known.at);
      } else if (isOwn) {
        checkIndex(tape.find(known.at, "index"));
      }
    } catch (IllegalArgumentException e) {
      throw OpRecords.inLine(line, e);
    }
  }

  @Override
  public boolean takes(String field, int first) {
    // An op has more than three fields, which may be nested.
    boolean hasFunction =
        tape.kind(first) == Tape.MAP && tape.next(first) - first > 7 && records.hasFunction(first);
    if (!records.fields.meaningsOf(field).isEmpty()
        || !(hasFunction || records.current.looksLikeOp(first))) {
      return false;
    } else if (history != null) {
      throw new MalformedHistoryException(
          "both %s and %s hold ops: keep one history per file"
              .formatted(EdnPrinter.shown(history), EdnPrinter.shown(field)));
    }
    history = field;
    return true;
  }

  @Override
  public void add(int line, int form) throws IOException {
    try {
      if (validator != null) {
        validator.accept(tape, form);
      }
      if (tape.kind(form) == Tape.MAP) {
        addMap(line, form);
      } else if (tape.kind(form) == Tape.LIST) {
        round(form);
        records.addTuple(line, form, null);
      } else {
        throw new MalformedHistoryException(
            "expected an op: a map {:process 0, :type :invoke, :f :read, :value nil} or a tuple [0"
                + " :invoke :read nil]");
      }
    } catch (IllegalArgumentException e) {
      throw OpRecords.inLine(line, e);
    }
  }

  private void round(int record) {
    if (isJson && !isOwn) {
      tape.roundWholeNumbers(record);
    }
  }

  private void addMap(int line, int map) throws IOException {
    if (!records.fields.has(Meaning.F) && !records.fields.has(Meaning.TYPE)) {
      int message = tape.find(map, "message");
      String logger = String.valueOf(tape.object(tape.find(map, "logger_name")));
      isJepsenLog |= logger.matches("jepsen\\.(cli|core)");
      if (tape.kind(message) == Tape.STRING
          && !records.current.looksLikeOp(map)
          && (isJepsenLog
              || LogLine.isOp(tape.text(message))
              || LogLine.hasFields(tape.text(message))
              || tape.text(message).contains("{:"))) {
        // Jepsen can log JSON objects, most of which contain no op.
        messages = messages == null ? new LogLine(records) : messages;
        String prefix = tape.object(tape.find(map, "@timestamp")) + " " + logger + ": ";
        messages.add(line, (isJepsenLog ? prefix : "") + tape.text(message));
        return;
      }
      isOwn = isJson && beginsWithOwnFields(map);
      if (isOwn) {
        records.importer().readAsOwn();
      }
    }
    round(map);
    int size = tape.size();
    records.addMap(line, isJson ? expanded(map) : map, null);
    if (isOwn) {
      checkIndex(tape.find(map, "index"));
    }
    tape.truncate(size);
  }

  /** Returns the position of a record, or of a copy that has the value instead of its delta. */
  private int expanded(int map) {
    Delta delta = Delta.in(tape.object(tape.find(map, Delta.FIELD))).orElse(null);
    if (delta == null) {
      return map;
    } else if (!isOwn) {
      throw new MalformedHistoryException(
          "a stored history with deltas must not be edited: run ordeal convert on it first");
    }
    var fields =
        new LinkedHashMap<Object, @Nullable Object>(
            (Map<?, ?>) Objects.requireNonNull(tape.object(map)));
    var ops = records.importer().ops();
    long base = ops.size() - count + delta.base();
    boolean isKnown = base >= 0 && base < ops.size() && ops.f((int) base).equals(fields.get("f"));
    fields.remove(Delta.FIELD);
    fields.put("value", delta.appliedTo(isKnown ? ops.op((int) base, 0).value() : null));
    int copy = tape.size();
    tape.add(fields);
    return copy;
  }

  private boolean beginsWithOwnFields(int map) {
    int key = map + 1;
    for (String name : OWN) {
      if (key == tape.next(map) || !tape.text(key).equals(name)) {
        return false;
      }
      key = tape.next(key + 1);
    }
    return true;
  }

  private void checkIndex(int index) {
    if (index == Tape.ABSENT) {
      return;
    }
    // Another history may begin with 0. The importer determines the order of all ops.
    long found = tape.kind(index) == Tape.LONG ? tape.number(index) : RecordedOp.NONE;
    if (found != 0 && found != count) {
      throw new MalformedHistoryException(
          "the index is %s, but should be %d: a line is missing or out of order"
              .formatted(EdnPrinter.shown(tape.object(index)), count));
    }
    count = found + 1;
  }
}
