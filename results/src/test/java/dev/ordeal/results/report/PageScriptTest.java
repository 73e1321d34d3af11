package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.CommandLineRunner;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.CompilerOptions.LanguageMode;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.SourceFile;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.StorePage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the JavaScript of the HTML reports for undefined names and type errors with the Closure
 * Compiler.
 */
class PageScriptTest {
  private static final Path SCRIPTS =
      Path.of("src/main/resources/dev/ordeal/results/report/internal/page");

  /** Declarations for the parts of uPlot that the scripts use. */
  private static final SourceFile PLOT =
      SourceFile.fromCode(
          "uplot.js",
          """
          /** @constructor @param {!Object} options @param {!Array} data @param {!Element} target */
          function uPlot(options, data, target) {}
          /** @type {!CanvasRenderingContext2D} */ uPlot.prototype.ctx;
          /** @type {!Array<!Array<?number>>} */ uPlot.prototype.data;
          /** @type {{left: number, top: number, width: number, height: number}} */
          uPlot.prototype.bbox;
          /** @type {{left: number, top: number, width: number, height: number}} */
          uPlot.prototype.select;
          /** @param {number} v @param {string} s @param {boolean=} c @return {number} */
          uPlot.prototype.valToPos = function(v, s, c) {};
          /** @param {number} p @param {string} s @return {number} */
          uPlot.prototype.posToVal = function(p, s) {};
          /** @param {!Object} box @param {boolean=} fire */
          uPlot.prototype.setSelect = function(box, fire) {};
          /** @param {{width: number, height: number}} size */
          uPlot.prototype.setSize = function(size) {};
          /** @param {string} s @param {{min: number, max: number}} bounds */
          uPlot.prototype.setScale = function(s, bounds) {};
          """);

  @Test
  @Tag("ci")
  void the_names_on_the_page_of_a_run_are_known_and_types_fit() throws IOException {
    assertThat(errors(ReportPage.SCRIPTS)).isEmpty();
  }

  @Test
  @Tag("ci")
  void the_names_on_the_page_of_a_store_are_known_and_types_fit() throws IOException {
    assertThat(errors(StorePage.SCRIPTS)).isEmpty();
  }

  private static String errors(List<String> scripts) throws IOException {
    var options = new CompilerOptions();
    options.setLanguageIn(LanguageMode.ECMASCRIPT_2021);
    options.setChecksOnly(true);
    options.setCheckTypes(true);
    options.setWarningLevel(DiagnosticGroups.CHECK_TYPES, CheckLevel.ERROR);
    options.setWarningLevel(DiagnosticGroups.STRICT_MISSING_PROPERTIES, CheckLevel.ERROR);
    options.setWarningLevel(DiagnosticGroups.UNDEFINED_VARIABLES, CheckLevel.ERROR);
    options.setWarningLevel(DiagnosticGroups.UNUSED_LOCAL_VARIABLE, CheckLevel.ERROR);
    var compiler = new Compiler(new PrintStream(OutputStream.nullOutputStream()));
    List<SourceFile> known =
        Stream.concat(
                Stream.of(PLOT),
                CommandLineRunner.getBuiltinExterns(CompilerOptions.Environment.BROWSER).stream())
            .toList();
    var result = compiler.compile(known, read(scripts), options);
    return result.errors.stream().map(Object::toString).collect(Collectors.joining("\n"));
  }

  private static List<SourceFile> read(List<String> scripts) throws IOException {
    var files = new java.util.ArrayList<SourceFile>();
    for (String name : scripts) {
      files.add(SourceFile.fromCode(name, Files.readString(SCRIPTS.resolve(name))));
    }
    return files;
  }
}
