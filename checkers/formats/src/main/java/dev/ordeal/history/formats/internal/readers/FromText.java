package dev.ordeal.history.formats.internal.readers;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.syntax.Utf8Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;

/** Reads a history from characters, with the default options. */
public final class FromText {
  private FromText() {}

  /** A parser that passes on the records of a text in UTF-8. */
  public interface Format {
    void read(InputStream in, OpRecords records) throws IOException;
  }

  public static History read(Reader in, Limits limits, Format format) throws IOException {
    var records = new OpRecords(new Mapping(ImportOptions.of(limits)));
    format.read(new Utf8Bytes(in), records);
    return records.result().history();
  }

  public static History read(String text, Format format) {
    try {
      return read(new StringReader(text), Limits.standard(), format);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
