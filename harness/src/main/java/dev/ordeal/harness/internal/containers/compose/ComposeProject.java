package dev.ordeal.harness.internal.containers.compose;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.nodes.ContainerRunner;
import dev.ordeal.harness.internal.containers.nodes.ImageSource;
import dev.ordeal.harness.internal.links.LinkLayout;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Translates the services of a Compose file. */
public final class ComposeProject {
  private static final Pattern TCP_PORTS = Pattern.compile("(\\d+)(?:-(\\d+))?(?:/tcp)?");

  private ComposeProject() {}

  /**
   * Returns the services of a Compose file.
   *
   * @throws SetupFailure if it cannot be read, or has unsupported settings
   */
  public static List<ServiceSpec> services(ComposeCli cli) {
    var project = new Setting("", cli.config());
    var services = project.get("services");
    var unsupported = new ArrayList<>(ComposeKeys.unsupported(project));
    unsupported.addAll(ComposeKeys.sharedVolumes(services));
    if (!unsupported.isEmpty()) {
      throw new SetupFailure(
          ("%s has settings that Ordeal does not support: %s. Remove them, or unset them"
                  + " with !reset in an override file")
              .formatted(cli, String.join(", ", unsupported)));
    }
    var names =
        services.keys().stream()
            .filter(name -> ComposeKeys.replicas(services.get(name)) > 0)
            .toList();
    if (names.isEmpty()) {
      throw new SetupFailure(cli + " has no services");
    }
    var prefix = project.get("name").text().orElse("") + "-";
    var binds = new BindCopies(services);
    return names.stream()
        .map(name -> service(cli, name, services.get(name), prefix, names, binds))
        .map(spec -> isJob(spec.name(), services) ? spec.asJob() : spec)
        .map(spec -> spec.possiblyJob(!isServer(spec.name(), services)))
        .toList();
  }

  private static boolean isJob(String name, Setting services) {
    return services.keys().stream()
        .map(other -> services.get(other).get("depends_on").get(name).get("condition"))
        .anyMatch(condition -> condition.is("service_completed_successfully"));
  }

  /** Returns whether the file shows that a service is meant to keep running. */
  private static boolean isServer(String name, Setting services) {
    var service = services.get(name);
    boolean restartsOnlyOnFailure =
        Stream.of(
                service.get("restart"),
                service.get("deploy").get("restart_policy").get("condition"))
            .anyMatch(policy -> policy.text().orElse("").startsWith("on-failure"));
    return !service.get("ports").items().isEmpty()
        || !service.get("expose").items().isEmpty()
        || !healthCheck(service).isEmpty()
        || (restarts(service) && !restartsOnlyOnFailure)
        || services.keys().stream()
            .anyMatch(other -> !other.equals(name) && hasAddressOf(name, services.get(other)));
  }

  private static boolean hasAddressOf(String host, Setting service) {
    var address =
        Pattern.compile(
            "(?<![\\w.-])%1$s:\\d|(?://|@)%1$s(?![\\w.:@-])".formatted(Pattern.quote(host)));
    return Stream.concat(
            service.get("command").texts().stream(),
            ComposeContainer.mapping(service.get("environment")).values().stream())
        .anyMatch(address.asPredicate());
  }

  private static ServiceSpec service(
      ComposeCli cli,
      String name,
      Setting service,
      String prefix,
      List<String> names,
      BindCopies binds) {
    var image = service.get("image").text().orElse(prefix + name);
    Function<Engine, String> obtain =
        service.get("build").isPresent()
            ? built(cli, name, image)
            : ImageSource.named(image).image();
    var source = new ImageSource(obtain, new ComposeContainer(service, binds));
    var spec = ContainerRunner.service(ComposeKeys.replicas(service), image, source);
    var command = service.get("command").texts();
    var environment = ComposeContainer.mapping(service.get("environment"));
    var ports = ports(service);
    return spec.named(name)
        .with(restarts(service) ? spec.nodes().with(NodeSettings.Option.RESTARTS) : spec.nodes())
        .with(((ContainerRunner) spec.runner()).withHealthCheck(healthCheck(service)))
        .withCommand(place -> command)
        .withEnvironment(place -> environment)
        .withPort(LinkLayout.FIRST, ports.isEmpty() ? ServiceSpec.UNNUMBERED : ports.get(0))
        .withPortNumbers(ports)
        .withAliases(aliases(service))
        .dependingOn(service.get("depends_on").keys().stream().filter(names::contains).toList());
  }

  private static boolean restarts(Setting service) {
    var policy = service.get("deploy").get("restart_policy");
    return policy.isPresent()
        ? !policy.get("condition").is("none")
        : service.get("restart").isPresent() && !service.get("restart").is("no");
  }

  /** Returns a function that builds an image at its first call. */
  private static Function<Engine, String> built(ComposeCli cli, String service, String image) {
    var builds = new ConcurrentHashMap<Engine, String>();
    return engine ->
        builds.computeIfAbsent(
            engine,
            any -> {
              cli.build(service);
              return image;
            });
  }

  /** Returns the TCP ports inside the container: the published ones, and then the exposed ones. */
  private static List<Integer> ports(Setting service) {
    var published =
        service.get("ports").items().stream()
            .filter(port -> !port.get("protocol").is("udp"))
            .flatMap(port -> port.get("target").text().stream());
    return Stream.concat(published, service.get("expose").texts().stream())
        .map(TCP_PORTS::matcher)
        .filter(Matcher::matches)
        .flatMap(
            range ->
                IntStream.rangeClosed(
                        Integer.parseInt(range.group(1)),
                        Integer.parseInt(
                            Objects.requireNonNullElse(range.group(2), range.group(1))))
                    .boxed())
        .distinct()
        .toList();
  }

  private static List<String> aliases(Setting service) {
    var networks = service.get("networks");
    return Stream.concat(
            Stream.of("container_name", "hostname")
                .flatMap(key -> service.get(key).text().stream()),
            networks.keys().stream()
                .flatMap(name -> networks.get(name).get("aliases").texts().stream()))
        .toList();
  }

  private static List<String> healthCheck(Setting service) {
    var check = service.get("healthcheck");
    var test = check.get("test").texts();
    if (test.size() < 2 || check.get("disable").is("true")) {
      return List.of();
    }
    var words = test.subList(1, test.size());
    return test.get(0).equals("CMD-SHELL")
        ? List.of("/bin/sh", "-c", String.join(" ", words))
        : words;
  }
}
