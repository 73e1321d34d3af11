package dev.ordeal.results.report.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Samples;
import dev.ordeal.results.report.internal.page.PageData;
import dev.ordeal.results.report.internal.text.NodeDiagnosisTest;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.internal.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the content and size of a run's HTML report, and that untrusted text in it cannot run as a
 * script.
 */
class ReportPageTest {
  private static final Pattern DATA =
      Pattern.compile("<script type=\"application/json\" id=\"run\">(.*?)</script>");

  @TempDir private Path folder;

  private String page(History history, Conclusion conclusion) {
    return ReportPage.render(
        Samples.info("lock"), history, Optional.of(conclusion), "the text", folder);
  }

  private static Map<String, @Nullable Object> dataOf(String page) throws Exception {
    var data = DATA.matcher(page);
    assertThat(data.find()).isTrue();
    return Json.parse(data.group(1));
  }

  private static History counting(int operations) {
    var builder = History.builder();
    for (int i = 0; i < operations; i++) {
      Op op = Op.invoke("write", i).withProcess(i % 10).withTime(i * 1_000_000L);
      builder.add(op);
      builder.add(op.ok().withTime(i * 1_000_000L + 500_000));
    }
    return builder.build();
  }

  @Test
  void the_report_includes_the_licence_of_uplot() {
    History history = History.parse(Samples.VIOLATION);
    assertThat(page(history, Samples.judge(history)))
        .contains("Leon Sorokin", "Permission is hereby granted");
  }

  @Test
  void a_violation_is_shown_with_its_witness() throws Exception {
    History history = History.parse(Samples.VIOLATION);
    var data = dataOf(page(history, Samples.judge(history)));
    assertThat(data).containsEntry("outcome", "invalid");
    assertThat((String) data.get("promise")).startsWith("a lock has at most one holder at a time");
    assertThat((List<?>) data.get("anomalies")).hasSize(1);
    var anomaly = (Map<?, ?>) ((List<?>) data.get("anomalies")).get(0);
    assertThat(anomaly.get("name")).isEqualTo("stale-token-write");
    assertThat((List<?>) anomaly.get("bars"))
        .anySatisfy(bar -> assertThat(((Map<?, ?>) bar).get("breaks")).isEqualTo(true));
    assertThat((List<?>) data.get("faults")).hasSize(1);
  }

  @Test
  void a_violation_can_be_exported_as_a_test() throws Exception {
    History history = History.parse(Samples.VIOLATION);
    var test = (Map<?, ?>) dataOf(page(history, Samples.judge(history))).get("test");
    assertThat(test.get("name")).isEqualTo("StaleTokenWriteTest.java");
    assertThat((String) test.get("text"))
        .startsWith("import static org.junit.jupiter.api.Assertions.assertEquals;\n\nimport dev.")
        .doesNotContain("Deadline")
        .contains("\nclass StaleTokenWriteTest {", "Checkers.named(\"lock-fenced\")")
        .contains("p3      ok     write   token 17 value 1")
        .doesNotContain("token 16");
  }

  @Test
  void untrusted_text_is_treated_only_as_data() throws Exception {
    String hostile = "</script><img src=x onerror=alert(1)><!--\u2028";
    Op write = Op.invoke(hostile, hostile).withProcess(0);
    History history = History.of(List.of(write, write.fail(hostile)));
    Files.writeString(folder.resolve("n1.log"), "0.000000000 " + hostile + "\n");
    var verdict = Verdict.of(List.of(Anomaly.of("lost", hostile, history.get(1))));
    String page = page(history, Conclusion.of(verdict, Samples.END));
    assertThat(page).doesNotContain("<img").doesNotContain("<!--");
    assertThat(page.split("</script>", -1)).hasSize(3);
    assertThat(dataOf(page).toString()).contains("onerror=alert(1)");
  }

  @Test
  void the_page_lets_the_browser_run_its_own_script_alone() {
    History history = counting(1);
    assertThat(page(history, Conclusion.of(Verdict.valid(), Samples.END)))
        .contains("default-src 'none'")
        .doesNotContain("unsafe")
        .doesNotContainPattern("\\son[a-z]+=\"")
        .doesNotContainPattern("(src|href)=\"?http");
  }

  @Test
  void ten_thousand_operations_take_less_than_two_megabytes() {
    String page = page(counting(10_000), Conclusion.of(Verdict.valid(), Samples.END));
    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(2_000_000);
  }

  @Test
  void each_client_of_a_foreign_history_has_a_lane_with_its_successors() throws Exception {
    History history =
        History.parse(
            """
            0.1s p0 invoke write 1
            0.1s p1 invoke write 2
            0.1s p2 invoke write 3
            0.2s p0 info   write 1
            0.2s p2 ok     write 3
            0.3s p3 invoke read
            0.4s p3 ok     read 3
            """);
    String page = ReportPage.ofFile("etcd.edn", history, Samples.judge(history), "the text");
    assertThat(dataOf(page)).hasEntrySatisfying("lanes", n -> assertThat(n).hasToString("3"));
  }

  @Test
  void a_long_history_is_shown_in_full_near_an_anomaly() throws Exception {
    History history = counting(100_000);
    Op culprit = history.get(150_001);
    var verdict = Verdict.of(List.of(Anomaly.of("lost-write", "it is gone", culprit)));
    String page = page(history, Conclusion.of(verdict, Samples.END));
    assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(4_000_000);
    var data = dataOf(page);
    assertThat(data).containsEntry("operations", 100_000L).containsKey("density");
    String shown = (String) ((Map<?, ?>) data.get("ops")).get("at");
    assertThat(shown.split(",")).hasSize(PageData.MOST_OPS).contains("150000");
  }

  @Test
  void a_long_history_shows_the_values_of_the_violating_key() throws Exception {
    int keys = 300;
    var builder = History.builder();
    for (long i = 0; i < 30_000; i++) {
      Op op = Op.invoke("write", List.of("k" + i % keys, i)).withProcess(0).withTime(i * 1_000_000);
      builder.add(op).add(op.ok());
    }
    History history = builder.build();
    var anomaly = Anomaly.of("lost-write", "it is gone", history.get(45_000), history.get(45_001));
    var verdict = Verdict.of(List.of(anomaly)).withStats(Map.of("model", "register-store"));
    var ops = (Map<?, ?>) dataOf(page(history, Conclusion.of(verdict, Samples.END))).get("ops");
    String[] held = ((String) ops.get("held")).split(",", -1);
    assertThat(held).hasSize(PageData.MOST_OPS);
    assertThat(Stream.of(held).filter(text -> !text.isEmpty()).count())
        .isBetween((long) PageData.MOST_OPS / keys, PageData.MOST_OPS / keys + 1L);
  }

  @Test
  void log_lines_are_aligned_with_the_time_of_the_run() throws Exception {
    Files.writeString(
        folder.resolve("n1.log"),
        "2026-11-21T10:22:33.000Z n1 leads\n  a second line\nof no time\n");
    History history = History.parse(Samples.CORRECT);
    var info = Samples.info("lock").began(Samples.START);
    String page =
        ReportPage.render(info, history, Optional.of(Samples.judge(history)), "the text", folder);
    var logs = (Map<?, ?>) dataOf(page).get("logs");
    assertThat(logs.get("n1"))
        .isEqualTo(
            List.of(
                List.of(1_877_000L, "n1 leads"),
                List.of(1_877_000L, "  a second line"),
                List.of(1_877_000L, "of no time")));
  }

  @Test
  void a_loss_opens_on_the_lost_operation_and_keeps_the_logs_of_that_time() throws Exception {
    Files.writeString(folder.resolve("n1.log"), "30.0 dropped\n" + "46.0 idle\n".repeat(1_000));
    var conclusion = NodeDiagnosisTest.missingOrder3("lost-effect");

    var data = dataOf(page(NodeDiagnosisTest.orders(), conclusion));

    var anomaly = (Map<?, ?>) ((List<?>) data.get("anomalies")).get(0);
    assertThat(((Map<?, ?>) anomaly.get("origin")).get("at")).isEqualTo(4L);
    assertThat(anomaly.get("bars").toString()).contains("1 item, without 3");
    assertThat(data.get("logs").toString()).contains("dropped");
  }

  @Test
  void the_report_has_the_obligations_and_the_statistics() throws Exception {
    var met = Obligation.open(Obligation.Kind.LINK, "app -> db").met("7 connections");
    var verdict =
        Verdict.valid().withStats(Map.of("steps", 12)).withEvidence(Evidence.of(List.of(met)));

    var data = dataOf(page(counting(1), Conclusion.of(verdict, Samples.END)));

    assertThat(data.get("obligations").toString()).contains("link app -> db, met, , 7 connections");
    assertThat(data.get("facts").toString()).contains("[statistics, steps 12]");
  }
}
