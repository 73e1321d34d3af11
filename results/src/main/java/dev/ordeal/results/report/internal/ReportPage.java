package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.experiments.ExperimentRun;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.internal.page.HtmlPage;
import dev.ordeal.results.report.internal.page.PageData;
import dev.ordeal.results.report.internal.page.PageExperiments;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** Renders a run as a self-contained HTML report that needs no other file and no network. */
public final class ReportPage {
  /** The file name of the report in a run directory. */
  public static final String FILE = "report.html";

  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";

  /** The scripts in load order: later ones depend on earlier ones. */
  private static final List<String> SCRIPTS =
      List.of(
          "elements.js",
          "run.js",
          "view.js",
          "cycle.js",
          "violation.js",
          "sequence.js",
          "timeline.js",
          "marks.js",
          "plots.js",
          "ask.js",
          "services.js",
          "points.js",
          "experiments.js",
          "main.js");

  private static final HtmlPage PAGE =
      HtmlPage.of("page.html", SCRIPTS)
          .with(HtmlPage.resource(UPLOT + "dist/uPlot.min.css"), uplotScript());

  private ReportPage() {}

  /** Returns uPlot's script with its licence, which must accompany every copy. */
  private static String uplotScript() {
    return "/*! uPlot\n"
        + HtmlPage.resource(UPLOT + "LICENSE")
        + "\n*/\n"
        + HtmlPage.resource(UPLOT + "dist/uPlot.iife.min.js");
  }

  /**
   * Returns the HTML report of a run.
   *
   * @param conclusion the conclusion, or empty if the run is unfinished
   * @param text the verdict text, which is also the fallback for browsers without JavaScript
   * @param dir the run directory, which contains the node logs
   */
  public static String render(
      RunInfo info, History history, Optional<Conclusion> conclusion, String text, Path dir) {
    return PAGE.render(
        info.trial(), text, new PageData(info, history, conclusion).plain(text, dir));
  }

  /**
   * Returns the HTML report for one time range of a run. The report lets the reader request other
   * ranges from the server that delivered it.
   */
  public static String render(
      RunInfo info,
      History history,
      Optional<Conclusion> conclusion,
      String text,
      Path dir,
      PagePart part) {
    var data = new PageData(info, history, conclusion).of(part).plain(text, dir);
    data.put("served", true);
    return PAGE.render(info.trial(), text, data);
  }

  /**
   * Returns a report of a run of experiments.
   *
   * @param session the session to report; empty for the whole run
   * @param served the time range that a browser has requested; empty for a file
   */
  public static String render(ExperimentRun run, OptionalInt session, Optional<PagePart> served) {
    String text = ExperimentText.render(run);
    var pages = new PageExperiments(run);
    var data =
        pages.ofSession(
            session.orElse(run.judge().leadingSession()), text, served.orElse(PagePart.BEST));
    served.ifPresent(any -> data.put("served", true));
    return PAGE.render(run.info().trial(), text, session.isPresent() ? data : pages.ofWhole(data));
  }

  /**
   * Passes each report of a run of experiments to a consumer, with its file. Reads each session
   * once.
   */
  public static void renderAll(ExperimentRun run, String text, BiConsumer<Path, String> files) {
    var pages = new PageExperiments(run);
    int number = run.judge().leadingSession();
    var leading = pages.ofSession(number, text, PagePart.BEST);
    for (Path session : SessionFolders.in(run.directory())) {
      int own = SessionFolders.number(session);
      var data = own == number ? leading : pages.ofSession(own, text, PagePart.BEST);
      files.accept(session.resolve(FILE), PAGE.render(run.info().trial(), text, data));
    }
    files.accept(
        run.directory().resolve(FILE),
        PAGE.render(run.info().trial(), text, pages.ofWhole(leading)));
  }

  /** Returns the HTML report of a history file that was checked outside a trial. */
  public static String ofFile(String name, History history, Conclusion conclusion, String text) {
    RunInfo info = RunInfo.ofFile(name, conclusion.ended(), EvidenceOf.recordedKinds(history));
    return render(info, history, Optional.of(conclusion), text, Path.of(""));
  }
}
