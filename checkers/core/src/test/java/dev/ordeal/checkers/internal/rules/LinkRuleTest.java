package dev.ordeal.checkers.internal.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.facts.ClientRequests;
import dev.ordeal.checkers.internal.facts.DisturbedProxies;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.PacketUse;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.facts.StrayTraffic;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the findings for the measurements of the link from an application to its queue. */
class LinkRuleTest {
  private static final String CLIENT_LINK = "\"clients->queue\" {queue [clients]}";
  private static final List<LinkFacts.Service> SERVICES =
      List.of(
          new LinkFacts.Service("app", List.of("app"), List.of("db", "queue")),
          new LinkFacts.Service("db", List.of("db"), List.of()),
          new LinkFacts.Service("queue", List.of("queue"), List.of()));

  private static String codes(String partition, LinkUse use) {
    return codes(partition, true, use);
  }

  /** Returns the codes for one partition, 100 operations and 60 observations. */
  private static String codes(String partition, boolean isConfirmed, LinkUse use) {
    return codes("", Map.of(), partition, isConfirmed, use);
  }

  private static String codes(
      String before,
      Map<String, String> http,
      String partition,
      boolean isConfirmed,
      LinkUse use,
      LinkProof... proofs) {
    String fault =
        "nemesis invoke partition\nnemesis info partition {%s, bit %s}\n"
            .formatted(partition, isConfirmed);
    return codes(check(before + fault, http, use, proofs));
  }

  private static String codes(Evidence evidence) {
    return evidence.causes().stream().map(Gap::code).collect(Collectors.joining(" "));
  }

  private static Evidence check(
      String faults, Map<String, String> http, LinkUse use, LinkProof... proofs) {
    return check(faults, http, use, recorded -> LinkProof.addedTo(recorded, List.of(proofs)));
  }

  private static Evidence check(
      String faults, Map<String, String> http, LinkUse use, UnaryOperator<RecordedFacts> more) {
    var kinds =
        Stream.of("partition", "slow", "narrow", "lose-responses", "silence", "hold", "lag")
            .collect(Collectors.toMap(kind -> kind, kind -> "heal-" + kind));
    var history = History.parse(faults + "p0 invoke add\np0 ok add\n".repeat(100));
    var declared = List.of(Obligation.open(Obligation.Kind.LINK, "app->queue"));
    var recorded =
        new LinkFacts(SERVICES, List.of(use), Map.of(), http, List.of(), false)
            .addedTo(new RecordedFacts(declared, List.of(), List.of(), Map.of(), Optional.empty()));
    var facts =
        new RunFacts(
            FaultTimeline.of(history, kinds),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            more.apply(recorded));
    return LinkRule.check(facts);
  }

  @ParameterizedTest
  @CsvSource({
    "slow, experiment.1, 3, '', 1",
    "slow, experiment.1, 0, '', 0",
    "slow, 1, 3, link-unverified:clients, 0",
    "partition, experiment.1, 3, link-unverified:clients, 0"
  })
  void clients_that_bypass_the_delay_of_a_list_leave_their_link_untested(
      String kind, String position, long direct, String expected, int notes) {
    String fault =
        ("nemesis invoke %1$s {id \"%1$s #%2$s\"}\n"
                + "nemesis info %1$s {\"clients->queue\" {queue [clients]}, bit true}\n"
                + "p1 invoke add\np1 info add\n")
            .formatted(kind, position);
    var strays = new StrayTraffic(direct, "port 9092", "");

    Evidence evidence =
        check(fault, Map.of(), new LinkUse("clients", "queue", 50, List.of(), strays, false, ""));

    assertThat(codes(evidence)).isEqualTo(expected);
    assertThat(evidence.notes()).hasSize(notes);
  }

  /** Checks one confirmed fault of the clients' link, on which 100 operations succeeded. */
  private static Evidence ofClients(
      String kind, String id, String fields, int matched, UnaryOperator<RecordedFacts> more) {
    String fault =
        """
        nemesis invoke %1$s {id "%1$s #%2$s"}
        nemesis info %1$s {%3$s, bit true}
        """
            .formatted(kind, id, fields);
    var use = new LinkUse("clients", "queue", 500, List.of(), StrayTraffic.NONE, false, "");
    var requests =
        new ClientRequests(List.of(new ClientRequests.Tally("add", matched, 0, 0, 100 - matched)));
    return check(fault, Map.of(), use, recorded -> more.apply(requests.addedTo(recorded)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"slow", "narrow", "lose-responses", "silence", "partition", "hold"})
  void a_fault_of_the_clients_needs_operations_that_use_their_links(String kind) {
    assertThat(codes(ofClients(kind, "1", CLIENT_LINK, 95, same -> same))).isEmpty();
    assertThat(codes(ofClients(kind, "1", CLIENT_LINK, 50, same -> same)))
        .isEqualTo("link-unmeasured:clients");
    assertThat(codes(ofClients(kind, "1", CLIENT_LINK + ", traffic none", 0, same -> same)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"CUT, ''", "NONE, link-unmeasured:clients", "SAMPLES, link-unmeasured:clients"})
  void only_a_cut_can_stand_in_for_matching_requests(LinkProof.Method method, String expected) {
    var proofs = List.of(new LinkProof("clients", method, ""));

    Evidence evidence =
        ofClients("slow", "1", CLIENT_LINK, 0, recorded -> LinkProof.addedTo(recorded, proofs));

    assertThat(codes(evidence)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"95, ''", "0, link-unmeasured:clients"})
  void a_fault_that_names_no_link_needs_the_same(int matched, String expected) {
    var disturbed = new DisturbedProxies(List.of(new Link("clients", "queue")), List.of());

    assertThat(codes(ofClients("lag", "1", "nodes [queue]", matched, disturbed::addedTo)))
        .isEqualTo(expected);
  }

  @Test
  void a_custom_fault_on_a_link_without_traffic_gets_a_fix() {
    var links = List.of(new Link("app", "db"));
    var use = new LinkUse("app", "queue", 500, List.of(), StrayTraffic.NONE, false, "");

    Evidence evidence = check("", Map.of(), use, new DisturbedProxies(links, links)::addedTo);

    assertThat(evidence.gaps())
        .contains(
            "It was not verified that the real traffic uses the link app->db: a custom fault"
                + " disturbed app->db, but no traffic was observed on that link. Let the fault"
                + " disturb only links that the system uses. If the system does use this one, make"
                + " your backend report its traffic, or waive this finding.");
  }

  @Test
  void direct_connections_do_not_hide_that_no_operation_matched() {
    String fault = "nemesis invoke slow\nnemesis info slow {%s, bit true}\n".formatted(CLIENT_LINK);
    var strays = new StrayTraffic(9, "port 9092", "");
    var use = new LinkUse("clients", "queue", 500, List.of(), strays, false, "");
    UnaryOperator<RecordedFacts> unmatched = new ClientRequests(List.of())::addedTo;

    assertThat(codes(check(fault, Map.of(), use, unmatched)))
        .isEqualTo("link-unverified:clients link-unmeasured:clients");
  }

  @ParameterizedTest
  @CsvSource({"50, 0, ''", "49, 1, ''", "1, 0, ''", "10, 40, link-unmeasured:clients"})
  void the_requests_of_one_function_do_not_stand_for_another_if_bypasses_are_unmeasured(
      long matched, long silent, String expected) {
    String fault = "nemesis invoke slow\nnemesis info slow {%s, bit true}\n".formatted(CLIENT_LINK);
    var strays = new StrayTraffic(0, "", "no table");
    var use = new LinkUse("clients", "queue", 500, List.of(), strays, false, "");
    var requests =
        new ClientRequests(
            List.of(
                new ClientRequests.Tally("read", 50, 0, 0, 0),
                new ClientRequests.Tally("write", matched, 0, 0, silent)));

    assertThat(codes(check(fault, Map.of(), use, requests::addedTo))).isEqualTo(expected);
  }

  @Test
  void the_delay_of_a_list_is_untested_if_no_operation_matches_a_request() {
    Evidence evidence = ofClients("slow", "experiment.1", CLIENT_LINK, 0, same -> same);

    assertThat(codes(evidence)).isEmpty();
    assertThat(evidence.notes()).hasSize(1);
    assertThat(evidence.obligations()).noneMatch(one -> one.status() == Obligation.Status.MET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      value = {
        "\"app->queue\" {queue [app]} ! link-bypassed:app->queue",
        "one-pair {db [app]} ! link-bypassed:app->queue",
        "one-pair {db [app]}, exempt queue ! ''",
        "\"app->db\" {db [app]} ! ''",
        "\"app->queue\" {queue [app]}, traffic none ! ''"
      })
  void a_bypass_counts_if_the_plan_can_select_the_link(String partition, String expected) {
    assertThat(
            codes(
                partition,
                new LinkUse("app", "queue", 5, List.of(9092), StrayTraffic.NONE, false, "")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "app, 100, 2, '', false, ''",
    "app, 100, 3, '', false, link-unverified:app->queue",
    "app, 100, 0, '', true, link-unverified:app->queue",
    "app, 100, 3, '', true, link-unverified:app->queue",
    "app, 100, 0, no table, false, link-unmeasured:app->queue",
    "app, 100, 0, no table, true, link-unverified:app->queue link-unmeasured:app->queue",
    "app, 0, 0, '', false, link-untested:app->queue",
    "clients, 100, 3, '', false, link-unverified:clients",
    "clients, 100, 0, no table, false, ''",
    "clients, 99, 0, no table, false, link-unmeasured:clients"
  })
  void a_link_needs_evidence_that_no_traffic_bypassed_it(
      String from,
      long requests,
      long count,
      String unmeasured,
      boolean isHidden,
      String expected) {
    var strays = new StrayTraffic(count, "port 9092", unmeasured);
    var use = new LinkUse(from, "queue", requests, List.of(), strays, isHidden, "");

    assertThat(codes("\"%s->queue\" {queue [%s]}".formatted(from, from), use)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "CONSTRUCTION, app->queue, 0, true, ''",
    "SAMPLES, app->queue, 0, false, ''",
    "CUT, app->queue, 0, true, ''",
    "CUT, app->queue, 3, false, link-unverified:app->queue",
    "CUT, app->db, 0, false, link-unmeasured:app->queue",
    "NONE, app->queue, 0, false, link-unmeasured:app->queue"
  })
  void a_proof_replaces_a_measurement_but_refutes_no_sign_of_a_bypass(
      LinkProof.Method method, String subject, long count, boolean isHidden, String expected) {
    var strays = new StrayTraffic(count, "port 9092", "no table");
    var use = new LinkUse("app", "queue", 100, List.of(), strays, isHidden, "");
    var proof = new LinkProof(subject, method, "");

    assertThat(codes("", Map.of(), "\"app->queue\" {queue [app]}", true, use, proof))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, queue, true", "true, db, false", "false, queue, false"})
  void a_plan_for_dependencies_needs_their_http_declared(
      boolean hasAgenda, String service, boolean isUnplanned) {
    var agenda =
        "nemesis invoke agenda %1$s\nnemesis info agenda %1$s\n"
            .formatted("{service app, faults [\"partition app->queue blackhole\"]}");
    var use = new LinkUse("app", "queue", 100, List.of(), StrayTraffic.NONE, false, "");

    var codes =
        codes(
            hasAgenda ? agenda : "",
            Map.of(service, "http"),
            "\"app->queue\" {queue [app]}",
            true,
            use);
    assertThat(codes.contains("link-unplanned:app->queue")).as(codes).isEqualTo(isUnplanned);
  }

  @Test
  void stray_traffic_counts_on_an_idle_link_that_random_faults_avoid() {
    var use =
        new LinkUse("app", "queue", 0, List.of(), new StrayTraffic(50, "port 9092", ""), false, "");
    var links = new LinkFacts(SERVICES, List.of(use), Map.of(), Map.of(), List.of(), false);

    assertThat(codes("one-pair {db [app]}", use)).isEqualTo("link-unverified:app->queue");
    assertThat(codes("\"app->db\" {db [app]}", use)).isEmpty();
    var ofClients = new LinkUse("clients", "queue", 9, List.of(), use.strays(), false, "");
    assertThat(codes("one-pair {db [app]}", ofClients)).isEmpty();
    assertThat(links.bypasses(List.of("app", "queue")))
        .extracting(Gap::code)
        .containsExactly("link-unverified:app->queue");
  }

  @ParameterizedTest
  @CsvSource({
    "no table, false, link-unmeasured:app->queue",
    "'', true, link-unverified:app->queue"
  })
  void an_idle_link_that_random_faults_avoid_must_be_measured(
      String unmeasured, boolean isHidden, String expected) {
    var strays = new StrayTraffic(0, "", unmeasured);
    var use = new LinkUse("app", "queue", 0, List.of(), strays, isHidden, "");

    assertThat(codes("one-pair {db [app]}", use)).isEqualTo(expected);
  }

  @Test
  void a_power_loss_of_empty_disks_is_a_finding() {
    var history =
        History.parse(
            """
            nemesis invoke power-loss
            nemesis info   power-loss {nodes [n1], bit true, applied-as kill, disks unused}
            """);

    assertThat(FaultNotes.of(FaultTimeline.of(history, Map.of("power-loss", "restart"))).causes())
        .extracting(Gap::code)
        .containsExactly("disks-bypassed:power-loss");
  }

  @ParameterizedTest
  @CsvSource({"db, 0", "app, 1"})
  void only_a_power_loss_of_the_same_node_makes_up_for_an_unused_disk(String next, int findings) {
    var history =
        History.parse(
            """
            nemesis invoke power-loss
            nemesis info   power-loss {nodes [db], bit true, applied-as kill, disks unused}
            nemesis invoke power-loss
            nemesis info   power-loss {nodes [%s], bit true}
            """
                .formatted(next));

    assertThat(FaultNotes.of(FaultTimeline.of(history, Map.of("power-loss", "restart"))).causes())
        .hasSize(findings);
  }

  @Test
  void a_missed_fault_leaves_no_obligation_open_on_an_undeclared_link() {
    var use = new LinkUse("clients", "app", 100, List.of(), StrayTraffic.NONE, false, "");

    assertThat(codes("\"clients->db\" {db [clients]}", false, use))
        .isEqualTo("fault-unconfirmed:partition");
  }

  @ParameterizedTest
  @CsvSource({"queue, MET", "db, NOT_APPLICABLE", "'', MET"})
  void without_proxies_a_wide_fault_tests_only_the_links_that_carried_packets(
      String receiver, Obligation.Status expected) {
    var history =
        History.parse(
            """
            nemesis invoke partition
            nemesis info partition {"app|rest" {queue [app] db [app]}, bit true}
            """);
    var declared = List.of(Obligation.open(Obligation.Kind.LINK, "app->queue"));
    var recorded =
        new LinkFacts(SERVICES, List.of(), Map.of(), Map.of(), List.of(), false)
            .addedTo(new RecordedFacts(declared, List.of(), List.of(), Map.of(), Optional.empty()));
    var facts =
        new RunFacts(
            FaultTimeline.of(history, Map.of("partition", "heal-partition")),
            Expectations.standard(),
            List.of(),
            Duration.ZERO,
            receiver.isEmpty()
                ? recorded
                : new PacketUse(List.of(new Link("app", receiver))).addedTo(recorded));
    assertThat(LinkRule.check(facts).obligations())
        .filteredOn(one -> one.subject().equals("app->queue"))
        .extracting(Obligation::status)
        .containsExactly(expected);
  }
}
