package dev.ordeal.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends what tests print to a log, and shows it on the console only for a test that fails. */
final class TestOutput {
  /** A longer output is shown without its middle: seeds come first, and verdicts last. */
  static final int FIRST_LINES = 20;

  static final int LAST_LINES = 200;

  private static @Nullable TestOutput ofThisJvm;

  private final Path file;
  private final PrintStream log;
  private final PrintStream console;

  /** The length that the log had when each running test began. */
  private final Map<String, Long> offsets = new HashMap<>();

  TestOutput(Path file, PrintStream console) {
    this.file = file;
    this.console = console;
    try {
      // A stream, because an interrupted test would close a channel.
      log = new PrintStream(new FileOutputStream(file.toFile(), true), true, UTF_8);
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot create the log of the tests", unwritable);
    }
  }

  /**
   * Replaces the standard streams on the first call. They are never restored, because loggers keep
   * the stream that they find first.
   */
  static synchronized TestOutput ofThisJvm(Path file) {
    if (ofThisJvm == null) {
      ofThisJvm = new TestOutput(file, System.out);
      System.setOut(ofThisJvm.log());
      System.setErr(ofThisJvm.log());
    }
    return ofThisJvm;
  }

  PrintStream log() {
    return log;
  }

  void begin(String id, String name) {
    log.println("== " + name);
    offsets.put(id, file.toFile().length());
  }

  void end(String id, String name, boolean hasFailed) {
    Long offset = offsets.remove(id);
    if (offset == null || !hasFailed) {
      return;
    }
    List<String> lines = linesFrom(offset);
    int omitted = lines.size() - FIRST_LINES - LAST_LINES;
    if (omitted > 0) {
      var middle = lines.subList(FIRST_LINES, FIRST_LINES + omitted);
      middle.clear();
      middle.add("... " + omitted + " more lines are in " + file);
    }
    if (!lines.isEmpty()) {
      // One call, so that the output of another JVM does not come between the lines.
      String separator = System.lineSeparator();
      console.println(name + " failed, and printed:" + separator + String.join(separator, lines));
    }
  }

  private List<String> linesFrom(long offset) {
    try (var in = new FileInputStream(file.toFile())) {
      in.skipNBytes(offset);
      return new ArrayList<>(new String(in.readAllBytes(), UTF_8).lines().toList());
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read the log of the tests", unreadable);
    }
  }
}
