package dev.ordeal.history.formats;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.PlainData;
import dev.ordeal.history.formats.EdnReader.Dialect;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a history from a table with a header, as spreadsheets and SQL clients export it. Each row
 * is a record, and each column a field. This class is mutable.
 */
final class Table {
  private static final Set<String> NULLS = Set.of("", "NULL", "null", "nil", "\\N", "None", "NaN");

  /** Numbers such as 007 and 1.10 stay text, because they may differ from 7 and 1.1. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "-?(0|[1-9][0-9]{0,30})"
              + "(\\.(0{1,30}|[0-9]{0,30}[1-9])|(\\.[0-9]{1,30})?[eE][-+]?[0-9]{1,3})?");

  /** Matches the lines that SQL clients print around the rows. */
  static final Pattern FRAME = Pattern.compile("[-+=|: ]*+|\\([0-9]++ rows?[a-z ]*+\\)");

  private final OpRecords records;
  private final Tape tape;
  private final EdnReader edn;
  private final EdnReader json;
  private List<String> header = List.of();

  private Table(ImportOptions options) {
    records = new OpRecords(options);
    tape = records.tape();
    edn = new EdnReader(Dialect.EDN, tape);
    json = new EdnReader(Dialect.JSON, tape);
  }

  /** Reads the rows below a header. Does not close the reader. */
  static Imported read(Reader in, TableHeader at, ImportOptions options) throws IOException {
    var table = new Table(options);
    try {
      for (CsvRecord row :
          CsvReader.builder()
              .fieldSeparator(at.separator())
              .allowExtraFields(true)
              .allowMissingFields(true)
              .trimWhitespacesAroundQuotes(true)
              .maxBufferSize(options.limits().lineBytes())
              .ofCsvRecord(new Body(in, at.line(), options))) {
        int line = (int) row.getStartingLineNumber();
        try {
          table.add(line, row.getFields().stream().map(String::strip).toList());
        } catch (IllegalArgumentException e) {
          throw OpRecords.inLine(line, e);
        }
      }
    } catch (CsvParseException | UncheckedIOException e) {
      if (e.getCause() instanceof IOException unreadable) {
        throw unreadable;
      } else if (e.getCause() instanceof MalformedHistoryException malformed) {
        throw malformed;
      }
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new MalformedHistoryException("the table is malformed: " + cause.getMessage(), e);
    }
    return table.records.imported();
  }

  /** The text of a table, in which the lines above the header are blank. */
  private static final class Body extends Reader {
    private final Lines lines;
    private final int headerLine;
    private String line = "";
    private int at;

    Body(Reader in, int headerLine, ImportOptions options) {
      lines = new Lines(in, options.limits().lineBytes());
      this.headerLine = headerLine;
    }

    @Override
    public int read(char[] into, int from, int length) throws IOException {
      if (at == line.length()) {
        String next = lines.next();
        if (next == null) {
          return -1;
        }
        line = (lines.number() < headerLine ? "" : next) + "\n";
        at = 0;
      }
      int count = Math.min(length, line.length() - at);
      line.getChars(at, at + count, into, from);
      at += count;
      return count;
    }

    @Override
    public void close() {
      // The caller closes the file.
    }
  }

  private void add(int line, List<String> cells) throws IOException {
    if (header.isEmpty()) {
      var names = new HashSet<String>();
      for (String name : cells) {
        if (!name.isEmpty() && !names.add(name)) {
          throw new MalformedHistoryException(
              "the column " + RecordedOp.shown(name) + " occurs twice: rename or remove one");
        }
      }
      header = cells;
      return;
    } else if (cells.equals(header) || cells.stream().allMatch(FRAME.asMatchPredicate())) {
      return;
    } else if (cells.size() != header.size()) {
      throw new MalformedHistoryException(
          "the row has %d cells, but the header has %d: quote each cell that contains the separator"
              .formatted(cells.size(), header.size()));
    }
    tape.truncate(0);
    int row = tape.open(Tape.MAP);
    int entries = 0;
    for (int column = 0; column < cells.size(); column++) {
      String name = header.get(column);
      if (!name.isEmpty() || !cells.get(column).isEmpty()) {
        tape.addText(name.isEmpty() ? "column " + (column + 1) : name);
        addCell(cells.get(column), line);
        entries++;
      }
    }
    tape.close(row, entries);
    tape.roundWholeNumbers(row);
    records.addMap(line, row, null);
  }

  private void addCell(String cell, int line) throws IOException {
    if (NULLS.contains(cell)) {
      tape.addNil();
    } else if (cell.equalsIgnoreCase("true") || cell.equalsIgnoreCase("false")) {
      tape.add(cell.equalsIgnoreCase("true"));
    } else if (NUMBER.matcher(cell).matches()) {
      tape.add(EdnAtoms.atom(cell, line));
    } else if (!addCollection(cell, line)) {
      tape.addText(cell);
    }
  }

  /** Adds a cell that holds JSON, EDN or an array of PostgreSQL, and returns whether it does. */
  private boolean addCollection(String cell, int line) throws IOException {
    if (!cell.startsWith("[") && !cell.startsWith("{") && !cell.startsWith("#{")) {
      return false;
    }
    boolean isArray = cell.startsWith("{") && cell.indexOf(':') < 0;
    String text = isArray ? cell.replace('{', '[').replace('}', ']') : cell;
    int at = tape.size();
    for (EdnReader reader : List.of(json, edn)) {
      try {
        reader.of(text, line).next();
        if (!reader.hasNext() && tape.depth(at) <= PlainData.MAX_DEPTH) {
          return true;
        }
      } catch (MalformedHistoryException e) {
        // It is in the other syntax, or it is text.
      }
      tape.truncate(at);
    }
    return false;
  }
}
