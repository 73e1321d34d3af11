package dev.ordeal.systems.links;

import static dev.ordeal.systems.links.LinkObligationsTest.LOSSES;
import static dev.ordeal.systems.links.LinkObligationsTest.codes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the outcomes that a {@link Checkout} must have on every platform, without a waiver. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class PortableLinksTrial {
  private static final Actions ORDERS =
      Actions.of("order", (http, id) -> http.post("/" + id)).quietPeriod(ofMillis(300));
  private static final Service PROCESS = Service.java("ledger", Ledger.class).arguments("${port}");

  private Ledger stub;

  /** Where the ledger runs. An observer reads the stub's memory, and the process's port. */
  enum Place {
    STUB,
    PROCESS
  }

  @BeforeEach
  void startStub() throws IOException {
    stub = new Ledger(0);
  }

  @AfterEach
  void stopStub() throws IOException {
    stub.stop();
  }

  private Trial checkout(Trial trial, Place place, String traits) {
    boolean isStub = place == Place.STUB;
    var ledger = isStub ? Service.running("ledger", () -> "127.0.0.1:" + stub.port()) : PROCESS;
    var app =
        Service.java("app", Checkout.class)
            .dependsOn(ledger.probe(Forwarders.PING).exemptFromFaults())
            .arguments(("${port} ${ledger.port} " + traits).split(" "))
            .probe(Question.http("/"))
            .readyAt("/");
    var charges = isStub ? Effect.exactlyOnce(stub::ids) : Effect.exactlyOnce(Forwarders::ids);
    return trial
        .on(Stack.of(app))
        .workload(ORDERS.eventually(charges))
        .faults(LOSSES)
        .time(ofSeconds(6));
  }

  @ParameterizedTest
  @CsvSource({
    "STUB, ''",
    "STUB, ASYNCHRONOUS",
    "STUB, ASYNCHRONOUS LAGS",
    "PROCESS, AUTHORIZES",
    "PROCESS, ASYNCHRONOUS RESETS"
  })
  void a_correct_application_is_valid(Place place, String traits, Trial trial) {
    checkout(trial, place, traits).run().assertValid();
  }

  @Test
  void an_optional_effect_shows_that_its_link_is_used(Trial trial) {
    checkout(trial, Place.STUB, "FALLS_BACK")
        .workload(ORDERS.eventually(Effect.atMostOnce(stub::ids)))
        .run()
        .assertValid();
  }

  @Test
  void a_fallback_is_no_bypass(Trial trial) {
    checkout(trial, Place.PROCESS, "FALLS_BACK")
        .workload(ORDERS.always(() -> List.of()))
        .run()
        .assertValid();
  }

  @Test
  void a_double_charge_through_the_link_is_invalid(Trial trial) {
    checkout(trial, Place.STUB, "DOUBLE_CHARGE")
        .recovery(ofSeconds(10))
        .run()
        .assertAnomaly("repeated-effect");
  }

  @ParameterizedTest
  @CsvSource({
    "STUB, ''",
    "STUB, RESETS",
    "STUB, ASYNCHRONOUS RESETS",
    "STUB, AUTHORIZES",
    "STUB, AUTHORIZES POOLS",
    "PROCESS, AUTHORIZES POOLS",
    "PROCESS, ''",
    "PROCESS, RESETS",
    "PROCESS, AUTHORIZES"
  })
  void a_double_charge_past_the_link_is_inconclusive(Place place, String traits, Trial trial) {
    assertBypassFound(checkout(trial, place, "DOUBLE_CHARGE BYPASSES " + traits));
  }

  @Test
  void the_default_plan_does_not_pass_a_double_charge_past_the_link(Trial trial) {
    assertBypassFound(
        checkout(trial, Place.STUB, "DOUBLE_CHARGE BYPASSES")
            .faults(Plan.everything())
            .time(ofSeconds(15)));
  }

  private static void assertBypassFound(Trial trial) {
    assertThat(codes(trial.run()))
        .containsAnyOf(
            "link-bypassed:app->ledger",
            "link-unverified:app->ledger",
            "link-unmeasured:app->ledger");
  }
}
