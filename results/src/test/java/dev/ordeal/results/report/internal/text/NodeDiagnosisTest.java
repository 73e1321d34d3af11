package dev.ordeal.results.report.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Samples;
import dev.ordeal.results.report.internal.FailureText;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

public class NodeDiagnosisTest {
  private static final RunInfo INFO = Samples.info("shop").began(Samples.START);
  private static final String DUMP =
      """
      Full thread dump OpenJDK 64-Bit Server VM:

      "acceptor" #11 prio=5 runnable
         java.lang.Thread.State: RUNNABLE
      \tat sun.nio.ch.Net.accept(java.base@17.0.15/Native Method)
      \tat shop.Server.serve(Server.java:7)

      "poller" #12 prio=5 runnable
         java.lang.Thread.State: RUNNABLE
      \tat sun.nio.ch.Net.poll(java.base@17.0.15/Native Method)
      a line of the application
      \tat org.postgresql.jdbc.PgStatement.execute(PgStatement.java:9)
      \tat dev.ordeal.agent.JdbcCall.run(JdbcCall.java:45)
      \tat java.lang.OrdealHooks.call(java.base@17.0.15/Hook.java:41)
      \tat shop.Poller.run(Poller.java:42)
      """;

  @TempDir private Path run;

  /** Orders 1 to 3 are acknowledged at 10, 20 and 30 s, but only the first is shipped. */
  public static History orders() {
    var history = History.builder();
    for (long id = 1; id <= 3; id++) {
      Op order = Op.invoke("order", id).withProcess(0).withTime(id * 10_000_000_000L);
      history.add(order).add(order.ok());
    }
    Op read = Op.invoke("observe:shipments").withProcess(1).withTime(46_000_000_000L);
    return history.add(read).add(read.ok(List.of(1))).build();
  }

  public static Conclusion missingOrder3(String name) {
    History all = orders();
    var anomaly = Anomaly.of(name, "order 3 is missing", all.get(4), all.get(5), all.get(7));
    return Conclusion.of(Verdict.of(List.of(anomaly)), Samples.END);
  }

  private String text() {
    return FailureText.render(INFO, orders(), missingOrder3("stalled-effect"), run);
  }

  @Test
  void a_stall_shows_waiting_and_ended_threads_and_the_first_new_exception() throws IOException {
    String usual = "WARN java.io.IOException: retry 1\n";
    String later = "WARN java.io.IOException: retry 2\njava.sql.SQLException: closed\n";
    long zero = Samples.START.toEpochMilli();
    Files.writeString(run.resolve("n1.log"), usual + later + "a.LaterException: b\n");
    Files.writeString(
        run.resolve("n1.times"), "0 " + zero + "\n" + usual.length() + " " + (zero + 12_000));
    Files.writeString(run.resolve("threads.json"), "{\"n1\": {\"ended\": [\"relay\"]}}");
    Files.writeString(run.resolve("n1.threads.txt"), DUMP);

    String[] clues = {
      "n1 at 12.000s: java.sql.SQLException: closed",
      "ended without an exception",
      "RUNNABLE at Poller.run(Poller.java:42) in PgStatement.execute"
    };
    assertThat(text()).contains(clues).contains("\"relay\"").doesNotContain("acceptor", "retry");
    assertThat(text().lines()).hasSizeLessThanOrEqualTo(FailureText.LINES);
    var conclusion = Optional.of(missingOrder3("stalled-effect"));
    assertThat(ReportPage.render(INFO, orders(), conclusion, "", run)).contains(clues);
  }

  @Test
  void an_exception_of_the_shutdown_is_no_clue() throws IOException {
    var conclusion = missingOrder3("lost-effect");
    for (String time : List.of("45.900", "46.400")) {
      Files.writeString(run.resolve("n1.log"), time + " java.net.SocketException: closed\n");

      assertThat(NodeDiagnosis.of(INFO, orders(), conclusion, run).plain())
          .hasSize(time.startsWith("45") ? 1 : 0);
    }
  }

  @Test
  void a_thread_with_a_long_name_keeps_its_location_on_a_full_screen() throws IOException {
    Files.writeString(run.resolve("threads.json"), "{\"n1\": {\"ended\": [\"relay\"]}}");
    Files.writeString(run.resolve("n1.threads.txt"), DUMP.replace("poller", "p".repeat(60)));

    assertThat(NodeDiagnosis.of(INFO, orders(), missingOrder3("stalled-effect"), run).lines(0))
        .anyMatch(line -> line.contains("Poller.run(Poller.java:42)"));
  }

  @Test
  void a_node_without_a_working_thread_is_called_idle() throws IOException {
    Files.writeString(run.resolve("threads.json"), "{\"n1\": {\"ended\": []}}");
    Files.writeString(run.resolve("n1.threads.txt"), DUMP.substring(0, DUMP.indexOf("\"poller")));

    assertThat(text()).contains("threads:     n1 is idle");
  }

  @Test
  void a_stall_leads_with_the_connections_that_hang() throws IOException {
    Files.writeString(run.resolve("threads.json"), "{}");
    var hung = Evidence.missing(Gap.Cause.CONNECTIONS_HUNG, "n1->db", "n1 still waited for db.");
    var verdict = missingOrder3("stalled-effect").verdict().orElseThrow().withEvidence(hung);

    assertThat(FailureText.render(INFO, orders(), Conclusion.of(verdict, Samples.END), run))
        .contains("threads:     n1 still waited for db.");
  }

  @Test
  void the_thread_that_an_anomaly_names_comes_first() throws IOException {
    Files.writeString(run.resolve("threads.json"), "{\"n1\": {\"ended\": []}}");
    String worker =
        """

        "worker-%d" #13 prio=5 runnable
           java.lang.Thread.State: RUNNABLE
        \tat org.postgresql.jdbc.PgStatement.execute(PgStatement.java:9)
        """;
    Files.writeString(
        run.resolve("n1.threads.txt"), DUMP + worker.formatted(1) + worker.formatted(2));
    var hang = Anomaly.of("hung-call", "a call blocked the thread \"worker-2\"", orders().get(4));
    var conclusion = Conclusion.of(Verdict.of(List.of(hang)), Samples.END);

    assertThat(FailureText.render(INFO, orders(), conclusion, run))
        .contains("threads:     n1 \"worker-2\" and 1 more RUNNABLE");
  }

  @Test
  void the_threads_of_the_node_that_failed_come_first() throws IOException {
    Files.writeString(
        run.resolve("threads.json"), "{\"n1\": {\"ended\": []}, \"n2\": {\"ended\": []}}");
    Files.writeString(run.resolve("n1.threads.txt"), DUMP);
    Files.writeString(run.resolve("n2.threads.txt"), DUMP);
    Op request = Op.invoke("order", 4).withProcess(1);
    var silence = Anomaly.of("no-progress", "n2 did not respond", request);
    var conclusion = Conclusion.of(Verdict.of(List.of(silence)), Samples.END);

    assertThat(FailureText.render(INFO, orders(), conclusion, run))
        .contains("threads:     n2 \"poller\"");
  }

  @Test
  void an_uncaught_exception_counts_only_until_the_next_start() throws IOException {
    Files.writeString(run.resolve("threads.json"), "damaged");
    Files.writeString(
        run.resolve("n1.log"),
        """
        1.0 Exception in thread "old" a.FirstException: x
        --- 2026-11-21T10:22:33.123Z start 2 of n1
        3.0 Exception in thread "relay" a.SecondException: y
        """);
    assertThat(text())
        .contains("thread gone: n1 \"relay\" at 3.000s: a.SecondException: y")
        .doesNotContain("\"old\"");
  }
}
