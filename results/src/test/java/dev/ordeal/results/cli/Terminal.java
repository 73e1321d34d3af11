package dev.ordeal.results.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/** Runs the command line in this JVM and captures the output of the last command. */
final class Terminal {
  private final StringWriter out;
  private final StringWriter err;

  /**
   * Captures standard output and standard error. Pass the same writer twice to interleave them as a
   * terminal does.
   */
  Terminal(StringWriter out, StringWriter err) {
    this.out = out;
    this.err = err;
  }

  /** Runs a command and returns its exit code. */
  int ordeal(List<String> args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    var printer = new PrintWriter(out);
    var errors = new PrintWriter(err);
    int code = Main.run(printer, errors, args.toArray(String[]::new));
    printer.flush();
    errors.flush();
    return code;
  }
}
