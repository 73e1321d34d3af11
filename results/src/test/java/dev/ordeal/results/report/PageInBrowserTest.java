package dev.ordeal.results.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.ExperimentSample;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.text.NodeDiagnosisTest;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import dev.ordeal.results.run.RunInfo.Faults;
import dev.ordeal.results.run.RunInfo.ServiceInfo;
import dev.ordeal.results.run.internal.Diagram;
import dev.ordeal.results.run.internal.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogType;

/** Tests the content and the controls of the HTML report in a real browser. */
@Tag("ci")
class PageInBrowserTest {
  @TempDir private static Path folder;

  @SuppressWarnings("NullAway.Init") // opened before any test
  private static ChromeDriver browser;

  @BeforeAll
  static void open() {
    browser = Browser.open();
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.quit();
    }
  }

  private static void opens(String log) throws Exception {
    Files.writeString(folder.resolve("n4.log"), log);
    History history = History.parse(Samples.VIOLATION);
    String page =
        ReportPage.render(
            Samples.info("lock"), history, Optional.of(Samples.judge(history)), "text", folder);
    show(page);
  }

  private static void show(String page) throws Exception {
    Path file = Files.writeString(folder.resolve("report.html"), page);
    browser.get("about:blank");
    browser.get(file.toUri().toString());
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  private static String text(String id) {
    return browser.findElement(By.id(id)).getText();
  }

  private static List<WebElement> rows() {
    return browser.findElements(By.cssSelector("#operations tr[tabindex]"));
  }

  @Test
  void the_first_screen_shows_the_guarantee_and_the_violating_operation() throws Exception {
    opens("");
    assertThat(text("outcome")).isEqualTo("INVALID");
    assertThat(text("trial")).isEqualTo("lock: stale-token-write");
    assertThat(text("reason")).contains("p3's write with token 17");
    var culprit = browser.findElement(By.cssSelector("#picture .breaks"));
    assertThat(culprit.getRect().getY()).isLessThan(720);
    assertThat(text("picture")).contains("p3 at n4", "write token 17 value 1", "pause n4");
  }

  @Test
  void a_run_of_experiments_opens_with_its_list_whose_rows_lead_to_their_sessions(
      @TempDir Path store) {
    var run =
        new ExperimentSample(RunStore.at(store))
            .passed(ExperimentSample.PASSES)
            .failed(ExperimentSample.FAILS);
    run.conclude();
    browser.get(run.directory().resolve("report.html").toUri().toString());
    var rows = browser.findElements(By.cssSelector("#experiments details"));
    assertThat(rows.get(0).getRect().getY())
        .isLessThan(200)
        .isLessThan(browser.findElement(By.id("remarks")).getRect().getY());
    assertThat(rows.get(0).getText())
        .contains(
            "failed",
            ExperimentSample.FAILS,
            "<- stale-token-write",
            "woke in session 2",
            ".accept(")
        .doesNotContain("started");
    assertThat(text("meaning")).contains("culprit\n" + ExperimentSample.FAILS);

    rows.get(2).click();
    rows.get(2).findElement(By.tagName("a")).click();
    assertThat(text("session")).isEqualTo("Session 1");
    assertThat(browser.getCurrentUrl()).contains("sessions/1/report.html#from=", "op=4");
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  @Test
  void only_the_cell_of_a_blamed_fault_is_red_and_none_of_an_invalid_run_is_green()
      throws Exception {
    show(
        StoredRun.open(RunStore.at(Path.of("src/test/resources/stored/format-9")).runs().get(0))
            .page());
    assertThat(browser.findElements(By.cssSelector("#services .invalid")))
        .as("the partition and the kill of one step")
        .hasSize(2);
    assertThat(browser.findElements(By.cssSelector("#services .valid"))).isEmpty();
    assertThat(text("obligations")).doesNotContain("not applicable");
  }

  @Test
  void the_sequence_diagram_draws_messages_and_keeps_markup_as_text(@TempDir Path run)
      throws Exception {
    History history = History.parse(Samples.VIOLATION);
    var conclusion = Samples.judge(history);
    var anomaly = conclusion.verdict().orElseThrow().anomalies().get(0);
    var arrows =
        List.of(
            new Diagram.Arrow("n1", "n2", 0, "</script><i>body"),
            new Diagram.Arrow("n1", "n3", Diagram.Arrow.LOST, "lost"));
    var states = List.of("leads", "runs", "down");
    var row = new Diagram.Row(Diagram.Kind.WITNESS, 1, "", "<b>ask", "<u>x", 3, states, arrows);
    var diagram =
        new Diagram(
            anomaly.name(),
            anomaly.breaks().index(),
            List.of("p3"),
            List.of("n1", "n2", "n3"),
            List.of(row),
            List.of("<s>the rest"));
    Files.writeString(run.resolve(Diagram.FILE), Json.print(diagram.plain()));

    show(ReportPage.render(Samples.info("lock"), history, Optional.of(conclusion), "text", run));

    assertThat(text("messages")).contains("<b>ask", "<u>x", "Not shown: <s>the rest.");
    assertThat(browser.findElement(By.cssSelector("#sequence title")).getDomProperty("textContent"))
        .contains("</script><i>body");
    assertThat(List.of(".head", ".lost", ".life.leads", ".life.down"))
        .allMatch(part -> browser.findElements(By.cssSelector("#sequence " + part)).size() == 1);
  }

  @Test
  void clicking_an_operation_shows_the_node_logs_of_that_time() throws Exception {
    opens("7.225000000 woke up <b>late</b>\n");
    browser.findElement(By.cssSelector("#picture g[data-process='3']:last-of-type rect")).click();
    assertThat(text("detail")).contains("p3 at n4", "n4 woke up <b>late</b>");
    assertThat(browser.getCurrentUrl()).contains("op=");
  }

  @Test
  void the_services_table_shows_which_links_met_faults_and_which_none() throws Exception {
    var services =
        List.of(
            new ServiceInfo("db", "containers", List.of("db"), List.of(), false, false),
            new ServiceInfo("<b>pay", "running", List.of("<b>pay"), List.of(), true, true),
            new ServiceInfo(
                "app",
                "processes",
                List.of("app-1", "app-2"),
                List.of("db", "<b>pay"),
                false,
                true));
    var nodes = List.of("db", "<b>pay", "app-1", "app-2");
    var cluster = new ClusterInfo("stack", "", nodes, nodes.subList(2, 4), services);
    var faults = new Faults("", Map.of("silence", "end-silence", "kill", "restart"));
    var one = Samples.info("shop");
    var info =
        new RunInfo(
            "shop",
            one.started(),
            1,
            "",
            "",
            cluster,
            2,
            one.timeLimit(),
            faults,
            one.expected(),
            Map.of(),
            Optional.empty(),
            one.environment(),
            "",
            Optional.empty());
    var history =
        History.of(
            Stream.of(
                    step("silence", Map.of("link", Map.of("db", List.of("app-2")), "bit", true)),
                    step("end-silence", Map.of()),
                    step("silence", Map.of("link", Map.of("db", List.of("app-1")), "bit", false)),
                    step("kill", Map.of("nodes", List.of("app-1"), "bit", true)))
                .flatMap(List::stream)
                .toList());
    show(ReportPage.render(info, history, Optional.empty(), "text", folder));
    assertThat(cells("#services tr"))
        .containsExactly(
            "service or link||silence|kill",
            "clients → app|HTTP|met no fault",
            "app|processes: app-1 app-2||1 of 1",
            "app → db||1 of 2|",
            "app → <b>pay|HTTP|met no fault",
            "<b>pay|running, exempt from faults|met no fault",
            "db|containers|met no fault");
  }

  @Test
  void a_cluster_shows_its_peer_links_its_leaders_and_its_lost_writes(@TempDir Path run)
      throws Exception {
    var nodes = List.of("db-1", "db-2", "db-3");
    var service = new ServiceInfo("db", "processes", nodes, List.of(), false, false);
    var one = Samples.info("set");
    var info =
        new RunInfo(
            "set",
            one.started(),
            1,
            "set",
            "set-durable",
            new ClusterInfo("stack", "", nodes, nodes, List.of(service)),
            3,
            one.timeLimit(),
            new Faults("", Map.of("partition", "heal-partition")),
            one.expected(),
            Map.of(),
            Optional.empty(),
            one.environment(),
            "",
            Optional.empty());
    var history =
        History.parse(
            """
            p0 invoke add 1
            p0 ok add 1
            nemesis invoke partition
            nemesis info partition {leader {db-1 [db-2 db-3] db-2 [db-1] db-3 [db-1]} bit true}
            p0 invoke add 2
            p0 ok add 2
            p0 invoke add 3
            p0 ok add 3
            p1 invoke add 4
            p1 info add 4
            nemesis invoke heal-partition
            nemesis info heal-partition
            p0 invoke read
            p0 ok read [1]
            """);
    var verdict = Checkers.named("set-durable").orElseThrow().check(history);
    var conclusion = Optional.of(Conclusion.of(verdict, one.started()));
    show(ReportPage.render(info, history, conclusion, "text", run));
    assertThat(cells("#services tr"))
        .containsExactly(
            "service or link||partition",
            "clients → db||met no fault",
            "db|processes: db-1 db-2 db-3|✗ 1 of 1",
            "db-1 ↔ db-2||✗ 1 of 1",
            "db-1 ↔ db-3||✗ 1 of 1",
            "db-2 ↔ db-3||met no fault");
    assertThat(text("losses")).startsWith("2 of 3 acknowledged writes were lost");
    assertThat(text("legend")).contains("acknowledged, but lost").doesNotContain("leader");

    Files.writeString(run.resolve("leaders.txt"), "0 db-1\n2000 db-1 db-2\n3000 db-2\n4000\ntorn");
    assertThat(ReportPage.render(info, history, conclusion, "text", run))
        .contains(
            """
            "roles":{"db-1":[[0,"leader"],[3,""]],"db-2":[[2,"leader"],[4,""]],"db-3":[]}\
            """);
  }

  @Test
  void anomalies_of_one_kind_share_a_tab_with_a_menu() throws Exception {
    var history = History.parse("p0 invoke read\np0 ok read 1\n");
    var anomalies = List.of("stale-read", "lost-write", "stale-read");
    var verdict =
        Verdict.of(
            IntStream.range(0, 3)
                .mapToObj(i -> Anomaly.of(anomalies.get(i), "reason " + i, history.get(1)))
                .toList());
    show(
        ReportPage.render(
            Samples.info("set"),
            history,
            Optional.of(Samples.judge(history, any -> verdict)),
            "text",
            folder));
    assertThat(browser.findElements(By.cssSelector("#anomalies button")))
        .extracting(WebElement::getText)
        .containsExactlyInAnyOrder("stale-read", "lost-write");
    browser.findElement(By.cssSelector("#anomalies option:last-child")).click();
    assertThat(text("reason")).isEqualTo("reason 2");
    assertThat(browser.findElement(By.cssSelector("#anomalies [aria-pressed=true]")).getText())
        .isEqualTo("stale-read");
  }

  private static void showInvalid(History history) throws Exception {
    var conclusion = Optional.of(SweepSample.invalid(history));
    show(ReportPage.render(SweepSample.info(), history, conclusion, "text", folder));
  }

  @Test
  void the_points_table_has_the_culprit_first_and_marks_what_was_not_exercised() throws Exception {
    showInvalid(SweepSample.SWEEP);
    assertThat(text("exercised")).isEqualTo("3 of 5 points exercised");
    assertThat(text("hooks")).contains("broken hooks", "<u>file rename");
    assertThat(cells("#points tr"))
        .containsExactly(
            "point|node|reached|faults",
            "after file sync at Log.java:9|n2|while running|crash on n2 at 4.000 s suspect",
            "before file write at Log.java:3|n1|while running|exception on n1 at 2.000 s",
            "before file delete at <b>.java:1|n1|only at start-up|not exercised",
            "before a.Log.close|n1|while running|crash on n1 at 5.000 s",
            "before a.Log.misspelled|n1|never|not exercised");
    assertThat(rows()).hasSize(3);
  }

  @Test
  void a_point_opens_its_stack_trace_and_links_to_the_timeline() throws Exception {
    showInvalid(SweepSample.SWEEP);
    assertThat(text("points")).doesNotContain("java.io.Out");
    browser.findElements(By.cssSelector("#points summary")).forEach(WebElement::click);
    assertThat(text("points")).contains("java.io.Out.write(Out.java)", "</script><i>");
    assertThat(browser.findElements(By.cssSelector("#points strong")))
        .extracting(WebElement::getText)
        .containsExactly(
            "a.Log.sync(Log.java:9)", "a.Log.<init>(Log.java:3)", "a.Log.close(Log.java:7)");
    browser.findElement(By.linkText("4.000 s")).click();
    assertThat(browser.getCurrentUrl()).contains("#from=3500000&to=4800000");
    assertThat(browser.switchTo().activeElement().getDomAttribute("id")).isEqualTo("timeline");
  }

  @Test
  void without_a_sweep_the_culprit_is_named_and_no_points_are_listed() throws Exception {
    showInvalid(SweepSample.WITHOUT_SWEEP);
    assertThat(text("meaning")).contains("suspect", "crash after file sync at Log.java:9, on n2");
    assertThat(browser.findElement(By.id("sweep")).isDisplayed()).isFalse();
  }

  @Test
  void an_explanation_that_quotes_a_log_keeps_its_lines() throws Exception {
    showInvalid(SweepSample.SWEEP);
    assertThat(text("reason")).isEqualTo("its log ends:\n| <b>odd");
  }

  /** Returns the text of each table row, with bars between its cells. */
  private static List<String> cells(String rows) {
    return browser.findElements(By.cssSelector(rows)).stream()
        .map(row ->
            row.findElements(By.cssSelector("th, td")).stream()
                .map(WebElement::getText)
                .collect(Collectors.joining("|")))
        .toList();
  }

  private static List<Op> step(String f, Map<String, ?> result) {
    return List.of(
        new Op(Op.UNPLACED, 1_000_000, Op.NEMESIS, Op.Type.INVOKE, f, null, null),
        new Op(Op.UNPLACED, 1_000_000, Op.NEMESIS, Op.Type.INFO, f, result, null));
  }

  @Test
  void operations_are_found_by_client_ending_and_text() throws Exception {
    opens("");
    assertThat(rows()).hasSize(7);
    browser.findElement(By.id("query")).sendKeys("client:3 f:write");
    assertThat(rows()).hasSize(1);
    assertThat(text("found")).startsWith("1 of 7 operations");
  }

  @Test
  void a_filter_with_the_name_of_a_javascript_method_is_text() throws Exception {
    opens("");

    browser.findElement(By.id("query")).sendKeys("valueOf:x");

    assertThat(text("found")).startsWith("0 of 7 operations");
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  @Test
  void the_timeline_zooms_by_keys_and_a_link_shows_the_same_part() throws Exception {
    opens("");
    var timeline = browser.findElement(By.id("timeline"));
    timeline.sendKeys("++" + Keys.ARROW_RIGHT);
    String link = browser.getCurrentUrl();
    assertThat(link).containsPattern("from=[1-9]\\d*&to=\\d+");
    browser.get("about:blank");
    browser.get(link);
    browser.findElement(By.id("timeline")).sendKeys("-");
    assertThat(browser.getCurrentUrl()).isNotEqualTo(link);
  }

  @Test
  void a_loss_opens_on_its_operation_and_markup_stays_text(@TempDir Path run) throws Exception {
    Files.writeString(run.resolve("n1.log"), "30.0 a.SendException: <b>lost\n46.0 idle\n");
    var waived =
        new Obligation(
            Obligation.Kind.LINK, "<i>db", Obligation.Status.WAIVED, "<u>x", List.of("a-code"));
    var verdict = NodeDiagnosisTest.missingOrder3("lost-effect").verdict().orElseThrow();
    var end = Conclusion.of(verdict.withEvidence(Evidence.of(List.of(waived))), Samples.END);
    History history = NodeDiagnosisTest.orders();

    show(ReportPage.render(Samples.info("shop"), history, Optional.of(end), "text", run));

    assertThat(text("meaning")).contains("<b>lost").doesNotContain("idle");
    assertThat(text("clues")).contains("a.SendException: <b>lost");
    assertThat(cells("#obligations tr")).contains("link <i>db|waived|a-code|<u>x");
    assertThat(text("detail")).startsWith("order 3");
  }
}
