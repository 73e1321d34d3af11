package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testcontainers.containers.GenericContainer;

/** Tests that each kind of service either records an option, or rejects it by its name. */
@Tag("ci")
class DeclarationsTest {
  enum Kind {
    JAVA(() -> Callers.process("db")),
    PROCESS(() -> Service.process("db", "server")),
    BUILT_IN(() -> Service.redis("db")),
    IMAGE(() -> Service.container("db", "redis:8")),
    SUPPLIED(() -> Service.container("db", () -> new GenericContainer<>("redis:8"))),
    RUNNING(() -> Service.running("db", () -> "127.0.0.1:1")),
    STUB(() -> Service.stub("db", Object::new, _ -> "127.0.0.1:1")),
    JOB(() -> Service.process("db", "migrate").runsOnce()),
    WORKER(() -> Service.process("db", "worker").withoutPort()),
    EXEMPT(() -> Service.process("db", "server").exemptFromFaults());

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Supplier<Service> service;

    Kind(Supplier<Service> service) {
      this.service = service;
    }
  }

  /** An option, and the kinds of service that would ignore it. */
  private record Option(String name, UnaryOperator<Service> set, Set<Kind> rejectedBy) {}

  private static final Set<Kind> NOT_STARTED = EnumSet.of(Kind.RUNNING, Kind.STUB);
  private static final Set<Kind> PORTLESS = EnumSet.of(Kind.JOB, Kind.WORKER);
  private static final Set<Kind> UNTARGETED = EnumSet.of(Kind.JOB, Kind.EXEMPT);
  private static final Set<Kind> JOB = EnumSet.of(Kind.JOB);
  private static final Predicate<Node> READY = _ -> true;

  private static final List<Option> OPTIONS =
      List.of(
          option("replicas", db -> db.replicas(3), NOT_STARTED),
          option("replicated", db -> db.replicated(), allBut(Kind.BUILT_IN, Kind.IMAGE)),
          option("withAdminAccess", Service::withAdminAccess, allBut(Kind.BUILT_IN)),
          option("controller", db -> db.controller(_ -> {}), NOT_STARTED, JOB),
          option("dependsOn", db -> db.dependsOn(Callers.process("other")), NOT_STARTED),
          option("port", db -> db.port(80), PORTLESS),
          option("port", db -> db.port("admin", 81), NOT_STARTED, PORTLESS),
          option("withoutPort", Service::withoutPort, NOT_STARTED),
          option("runsOnce", Service::runsOnce, NOT_STARTED),
          option("restartsOnExit", Service::restartsOnExit, NOT_STARTED, JOB),
          option("arguments", db -> db.arguments("-v"), NOT_STARTED),
          option("environment", db -> db.environment("A", "b"), NOT_STARTED),
          option("file", db -> db.file("a", "b"), NOT_STARTED),
          option("initialFile", db -> db.initialFile("a", "b"), NOT_STARTED),
          option("version", db -> db.version("v2", db), NOT_STARTED, UNTARGETED),
          option("data", db -> db.data("/db"), allBut(Kind.IMAGE, Kind.SUPPLIED)),
          option("readyAt", db -> db.readyAt("/"), PORTLESS),
          option("readyWhen", db -> db.readyWhen(READY), JOB),
          option("readyWhenLogged", db -> db.readyWhenLogged("up"), NOT_STARTED, JOB),
          option("startTimeout", db -> db.startTimeout(Duration.ofSeconds(1))),
          option("probe", db -> db.probe(Question.redis()), PORTLESS),
          option("http", Service::http, PORTLESS),
          option("https", Service::https, PORTLESS),
          option("withTrustStore", Service::withTrustStore, NOT_STARTED),
          option("withHostName", Service::withHostName, PORTLESS),
          option("exemptFromFaults", Service::exemptFromFaults),
          option("mayLoseWrites", db -> db.mayLoseWrites(Duration.ofSeconds(1)), UNTARGETED),
          option("failsOver", Service::failsOver, JOB),
          option("toleratesFileDamage", Service::toleratesFileDamage, NOT_STARTED, UNTARGETED),
          option("leader", db -> db.leader(_ -> Optional.empty()), JOB),
          option("leaderWhen", db -> db.leaderWhen(_ -> true), JOB),
          option("leaderOf", db -> db.leaderOf(_ -> Set.of()), JOB),
          option("withDisks", Service::withDisks, NOT_STARTED, UNTARGETED),
          option("withClocks", Service::withClocks, NOT_STARTED, UNTARGETED),
          option("kills", db -> db.kills(_ -> {}, _ -> {}), allBut(Kind.RUNNING, Kind.STUB)),
          option("pauses", db -> db.pauses(_ -> {}, _ -> {}), allBut(Kind.RUNNING, Kind.STUB)));

  @SafeVarargs
  private static Option option(String name, UnaryOperator<Service> set, Set<Kind>... rejectedBy) {
    var kinds = EnumSet.noneOf(Kind.class);
    for (Set<Kind> some : rejectedBy) {
      kinds.addAll(some);
    }
    return new Option(name, set, kinds);
  }

  private static Set<Kind> allBut(Kind first, Kind... others) {
    return EnumSet.complementOf(EnumSet.of(first, others));
  }

  private static Service inStack(Service db) {
    return Stack.of(Callers.process("app"), db).service("db");
  }

  @Test
  void each_option_has_a_row() {
    assertThat(
            Stream.of(Service.class.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .filter(method -> method.getReturnType() == Service.class)
                .map(Method::getName))
        .hasSameElementsAs(OPTIONS.stream().map(Option::name).toList());
  }

  @ParameterizedTest
  @EnumSource
  void each_option_is_recorded_or_rejected(Kind kind) {
    for (Option option : OPTIONS) {
      Service db = kind.service.get();
      if (option.rejectedBy.contains(kind)) {
        assertThatIllegalArgumentException()
            .as(option.name)
            .isThrownBy(() -> inStack(option.set.apply(db)))
            .withMessageContaining(option.name);
      } else {
        assertThat(inStack(option.set.apply(db)).spec().declarations())
            .as(option.name)
            .anyMatch(declaration -> declaration.toString().contains(option.name));
      }
    }
  }

  @Test
  void the_order_of_conflicting_options_does_not_matter() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> inStack(Callers.process("db").readyAt("/").runsOnce()))
        .withMessage("db is a job, but readyAt can be used only for a service that keeps running");
  }

  @Test
  void a_second_leader_query_is_rejected() {
    var db = Service.redis("db").leaderWhen(_ -> true);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> inStack(db.leaderOf(_ -> Set.of())))
        .withMessageContaining("[leaderWhen, leaderOf]");
    assertThatIllegalArgumentException()
        .isThrownBy(db::replicated)
        .withMessageContaining("call leaderWhen after it");
    inStack(Service.container("db", "redis:8").replicated().leaderOf(_ -> Set.of()));
  }

  @Test
  void an_option_that_only_a_version_has_is_rejected() {
    var db = Callers.process("db");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> inStack(db.version("v2", db.readyAt("/"))))
        .withMessageContaining("the version v2 of db has [readyAt]");
    inStack(db.version("v2", db.readyAt("/")).readyAt("/"));
  }

  @Test
  void a_replicated_container_keeps_its_data_folder() {
    var db = Service.container("db", "redis:8").data("/db").replicated();

    assertThat(((ContainerRunner) db.spec().runner()).data()).isEqualTo("/db");
  }

  @Test
  void a_node_must_meet_both_kinds_of_readiness_check(@TempDir Path folder) {
    var db =
        Callers.process("db").readyAt("/").readyWhen(READY).startTimeout(Duration.ofSeconds(3));

    assertThatThrownBy(() -> Callers.open(Stack.of(db), folder).close())
        .isInstanceOf(SetupFailure.class);
  }
}
