package dev.ordeal.history.formats.internal.readers;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.FieldModifier;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.syntax.Cells;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Lines;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads a history from a table with a header, as spreadsheets and SQL clients export it. Each row
 * is a record, and each column a field. This class is mutable.
 */
public final class Table {
  /** Matches the lines that SQL clients print around the rows. */
  static final Pattern FRAME =
      Pattern.compile("[-+=|: ]*+|\\([0-9]++ rows?[a-z ]*+\\)|[0-9]++ rows? (in set|selected).*");

  private final OpRecords records;
  private final Tape tape;
  private final Cells values;
  private final char separator;
  private final CommentedOps commented = new CommentedOps();
  private List<String> header = List.of();

  /** The columns that are in quotes in the current row. */
  private final BitSet quoted = new BitSet();

  private Table(OpRecords records, char separator) {
    this.separator = separator;
    this.records = records;
    tape = records.tape;
    values = new Cells(tape);
  }

  /** Reads the rows below a header. Does not close the stream. */
  public static void read(InputStream in, TableHeader at, OpRecords records) throws IOException {
    var table = new Table(records, at.separator());
    Limits limits = records.options().limits();
    if (at.line() > 1) {
      records.importer().note("skipped the lines above the header in line " + at.line());
    }
    var lines = new Lines(in, limits);
    var stripping =
        new FieldModifier() {
          @Override
          public String modify(long line, int column, boolean isQuoted, String cell) {
            table.quoted.set(column, isQuoted);
            return isQuoted ? cell : cell.strip();
          }
        };
    try {
      for (CsvRecord row :
          CsvReader.builder()
              .fieldSeparator(at.separator())
              .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
              .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
              .trimWhitespacesAroundQuotes(true)
              .maxBufferSize(limits.lineBytes())
              .build(
                  CsvRecordHandler.of(handler -> handler.fieldModifier(stripping)),
                  new Body(lines, at.line()))) {
        int line = (int) row.getStartingLineNumber();
        try {
          table.add(line, row.getFields());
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
    records.importer().endFile(lines.mayBeTruncated(false));
  }

  /** The text of a table, in which the lines above the header are blank. */
  private static final class Body extends Reader {
    private final Lines lines;
    private final int headerLine;
    private String line = "";
    private int at;

    Body(Lines lines, int headerLine) {
      this.lines = lines;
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
              "the column " + EdnPrinter.shown(name) + " occurs twice: rename or remove one");
        }
      }
      header = cells;
      return;
    } else if (cells.equals(header) || cells.stream().allMatch(FRAME.asMatchPredicate())) {
      return;
    } else if (cells.stream().anyMatch(this::holdsRow)) {
      throw new MalformedHistoryException(
          "a quote is not closed, so its cell would hold the rows after it: close or remove it");
    } else if (!quoted.get(0) && cells.get(0).startsWith("# ")) {
      records.skip(line, Tape.ABSENT);
      return;
    } else if (cells.size() != header.size()) {
      throw new MalformedHistoryException(
          "the row has %d cells, but the header has %d: quote each cell that contains the separator"
              .formatted(cells.size(), header.size()));
    }
    commented.add(line, quoted.get(0) ? "" : cells.get(0));
    tape.truncate(0);
    var named = new LinkedHashMap<String, String>();
    var inQuotes = new HashSet<String>();
    for (int column = 0; column < cells.size(); column++) {
      String name = header.get(column);
      if (!name.isEmpty() || !cells.get(column).isEmpty()) {
        named.put(name.isEmpty() ? "column " + (column + 1) : name, cells.get(column));
      }
      if (quoted.get(column)) {
        inQuotes.add(name);
      }
    }
    int row = values.add(named, inQuotes, line);
    records.addCells(line, row, null, values);
  }

  private boolean holdsRow(String cell) {
    return cell.indexOf('\n') >= 0
        && cell.lines()
            .skip(1)
            .anyMatch(
                line -> line.chars().filter(c -> c == separator).count() >= header.size() - 1);
  }
}
