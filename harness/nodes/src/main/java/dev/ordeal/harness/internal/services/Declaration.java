package dev.ordeal.harness.internal.services;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An option that the user can set on a service, and what the service needs in order to use it. */
public enum Declaration {
  REPLICAS("replicas", Need.STARTED),
  REPLICATED("replicated", Need.LASTING, Need.PORT),
  ADMIN_ACCESS("withAdminAccess", Need.STARTED),
  CONTROLLER("controller", Need.STARTED, Need.LASTING),
  DEPENDS_ON("dependsOn"),
  PORT("port", Need.LASTING, Need.PORT),
  NAMED_PORT("named ports", Need.STARTED, Need.LASTING, Need.PORT),
  WITHOUT_PORT("withoutPort", Need.STARTED, Need.NO_PORT),
  RUNS_ONCE("runsOnce", Need.STARTED),
  RESTARTS_ON_EXIT("restartsOnExit", Need.STARTED, Need.LASTING),
  ARGUMENTS("arguments", Need.STARTED),
  ENVIRONMENT("environment", Need.STARTED),
  FILE("file", Need.STARTED),
  INITIAL_FILE("initialFile", Need.STARTED),
  VERSION("version", Need.STARTED, Need.LASTING, Need.TARGETED),
  DATA("data", Need.STARTED),
  READY_AT("readyAt", Need.LASTING, Need.PORT),
  READY_WHEN("readyWhen", Need.LASTING),
  READY_WHEN_LOGGED("readyWhenLogged", Need.STARTED, Need.LASTING),
  START_TIMEOUT("startTimeout"),
  PROBE("probe", Need.LASTING, Need.PORT),
  HTTP("http", Need.LASTING, Need.PORT),
  HTTPS("https", Need.LASTING, Need.PORT),
  TRUST_STORE("withTrustStore", Need.STARTED),
  HOST_NAME("withHostName", Need.LASTING, Need.PORT),
  EXEMPT("exemptFromFaults"),
  MAY_LOSE_WRITES("mayLoseWrites", Need.LASTING, Need.TARGETED),
  FAILS_OVER("failsOver", Need.LASTING),
  TOLERATES_DAMAGE("toleratesFileDamage", Need.STARTED, Need.LASTING, Need.TARGETED),
  LEADER("leader", Need.LASTING),
  LEADER_WHEN("leaderWhen", Need.LASTING),
  LEADER_OF("leaderOf", Need.LASTING),
  DISKS("withDisks", Need.STARTED, Need.LASTING, Need.TARGETED),
  CLOCKS("withClocks", Need.STARTED, Need.LASTING, Need.TARGETED),
  KILLS("kills", Need.TARGETED),
  PAUSES("pauses", Need.TARGETED);

  /** The ways to find a leader, of which a service uses one. */
  public static final Set<Declaration> LEADER_QUERIES = Set.of(LEADER, LEADER_WHEN, LEADER_OF);

  /** The options that a version takes from its own service. */
  private static final Set<Declaration> OF_PROGRAM = Set.of(ARGUMENTS, ENVIRONMENT, FILE);

  private enum Need {
    STARTED("is a running service", "Ordeal starts"),
    LASTING("is a job", "keeps running"),
    PORT("has no port", "has one"),
    NO_PORT("has a port", "has none"),
    TARGETED("is exempt from faults", "faults may target");

    private final String lack;
    private final String requirement;

    Need(String lack, String requirement) {
      this.lack = lack;
      this.requirement = requirement;
    }

    boolean isMetBy(ServiceSpec service) {
      return switch (this) {
        case STARTED -> service.isStarted();
        case LASTING -> !service.isJob();
        case PORT -> !service.ports().isEmpty();
        case NO_PORT -> service.ports().isEmpty();
        case TARGETED -> !service.isExempt();
      };
    }
  }

  private final String option;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is unmodifiable.
  private final List<Need> needs;

  Declaration(String option, Need... needs) {
    this.option = option;
    this.needs = List.of(needs);
  }

  /** Returns why a service cannot use this option, whichever other options it gets. */
  public Optional<String> obstacleOfKind(ServiceSpec service) {
    return needs.contains(Need.STARTED) && !service.isStarted()
        ? Optional.of(rejection(service, Need.STARTED))
        : Optional.empty();
  }

  private String rejection(ServiceSpec service, Need need) {
    return "%s %s, but %s can be used only for a service that %s"
        .formatted(service.name(), need.lack, option, need.requirement);
  }

  /** Returns why a complete service would ignore one of its declarations, if it would. */
  public static Optional<String> obstacle(ServiceSpec service) {
    Set<Declaration> declared = service.declarations();
    for (Declaration declaration : declared) {
      for (Need need : declaration.needs) {
        if (!need.isMetBy(service)) {
          return Optional.of(declaration.rejection(service, need));
        }
      }
    }
    var queries = declared.stream().filter(LEADER_QUERIES::contains).toList();
    if (queries.size() > 1) {
      return Optional.of(
          "%s can have only one leader query, but has %s: remove all but one"
              .formatted(service.name(), queries));
    }
    return service.versions().stream()
        .flatMap(version -> obstacleOfVersion(service, version).stream())
        .findFirst();
  }

  private static Optional<String> obstacleOfVersion(ServiceSpec service, String version) {
    ServiceSpec program = service.program(version);
    if (service.isReplicated() != program.isReplicated()) {
      return Optional.of(
          "either both %s and its version %s must be replicated(), or neither"
              .formatted(service.name(), version));
    }
    var ignored = EnumSet.noneOf(Declaration.class);
    ignored.addAll(program.declarations());
    ignored.removeAll(OF_PROGRAM);
    ignored.removeAll(service.declarations());
    if (ignored.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("the version %s of %s has %s, but a version supplies only its program, arguments,"
                + " environment and files: set the other options on the service itself")
            .formatted(version, service.name(), ignored));
  }

  /** Returns the name of the option. */
  @Override
  public String toString() {
    return option;
  }
}
