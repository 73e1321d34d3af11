package dev.ordeal.harness.internal.containers.compose;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the settings of a Compose file that Ordeal would otherwise drop without notice. */
final class ComposeKeys {
  private static final Set<String> TOP =
      words("name version services networks volumes secrets configs");

  /** The keys of a service that this package applies, besides those of {@link HostSettings}. */
  private static final String APPLIED =
      "image build platform command entrypoint environment depends_on ports expose healthcheck"
          + " deploy restart scale volumes secrets configs user working_dir networks links"
          + " container_name hostname labels stop_signal tty stdin_open";

  /** The keys that Compose has resolved, and those whose job Ordeal does. */
  private static final String IGNORED =
      "env_file label_file profiles extends pull_policy logging stop_grace_period develop attach"
          + " annotations domainname";

  private static final Set<String> SERVICE =
      words(String.join(" ", APPLIED, IGNORED, String.join(" ", HostSettings.keys())));

  /** Compose ignores the last six too, because they are for a swarm. */
  private static final Set<String> DEPLOY =
      words(
          "replicas restart_policy resources mode endpoint_mode placement update_config"
              + " rollback_config labels");

  private static final Set<String> NETWORK =
      words("name driver driver_opts labels ipam internal attachable enable_ipv4 enable_ipv6");

  private static final String UNSET = "unset it with !reset in an override file";
  private static final String FIXED_ADDRESS =
      "traffic to a fixed address would bypass the proxies; use the service's name, and " + UNSET;
  private static final String OUTSIDE =
      "a trial has a network of its own; add what lies outside it with"
          + " stack.with(Service.running(...)), and "
          + UNSET;
  private static final String DEVICE = "a trial must not change this machine's devices; " + UNSET;

  /** The reason and the fix for a key, where there is more to say than that it is unknown. */
  private static final Map<String, String> REASONS =
      Map.of(
          "network_mode",
          "Ordeal injects network faults only between containers of its own network; declare the"
              + " service's port with expose, and "
              + UNSET,
          "ipv4_address",
          FIXED_ADDRESS,
          "ipv6_address",
          FIXED_ADDRESS,
          "external",
          OUTSIDE,
          "external_links",
          OUTSIDE,
          "devices",
          DEVICE,
          "privileged",
          DEVICE,
          "gpus",
          DEVICE,
          "volumes_from",
          "list the same named volumes in both services instead, and " + UNSET);

  private final Setting project;

  /** The paths of the unsupported settings, by their reason and fix. */
  private final Map<String, List<String>> found = new LinkedHashMap<>();

  private ComposeKeys(Setting project) {
    this.project = project;
  }

  /** Describes the unsupported settings, each with its path, the reason and a fix. */
  static List<String> unsupported(Setting project) {
    var keys = new ComposeKeys(project);
    keys.allow(project, TOP);
    project.get("services").values().forEach(keys::checkService);
    return keys.found.entrySet().stream()
        .map(entry -> String.join(", ", entry.getValue()) + ": " + entry.getKey())
        .toList();
  }

  private void checkService(Setting service) {
    boolean isBridged = service.get("network_mode").is("bridge");
    allow(service, isBridged ? words(String.join(" ", SERVICE) + " network_mode") : SERVICE);
    allow(service.get("deploy"), DEPLOY);
    var resources = service.get("deploy").get("resources");
    resources.values().forEach(kind -> allow(kind, words("cpus memory pids")));
    for (String network : service.get("networks").keys()) {
      allow(service.get("networks").get(network), words("aliases priority gw_priority"));
      allow(project.get("networks").get(network), NETWORK);
    }
    service.get("volumes").items().forEach(this::checkVolume);
    ComposeFile.of(project, service).stream()
        .map(file -> file.definition().get("external"))
        .filter(external -> external.is("true"))
        .forEach(external ->
            reject(
                external,
                "only a swarm has its content; define it with file, environment or content"));
    var names = project.get("services").values().stream().flatMap(ComposeAddresses::names).toList();
    if (HostSettings.extraHosts(service.get("extra_hosts")).stream()
        .anyMatch(entry -> names.contains(entry.substring(0, entry.indexOf(':'))))) {
      reject(
          service.get("extra_hosts"),
          "an entry hides the name of a service, so that " + FIXED_ADDRESS);
    }
    if (service.get("security_opt").texts().stream()
        .anyMatch(one -> one.matches("seccomp[=:](?!unconfined$).*"))) {
      reject(service.get("security_opt"), "Ordeal does not read seccomp profiles; " + UNSET);
    }
  }

  private void checkVolume(Setting volume) {
    var type = volume.get("type");
    if (Stream.of("bind", "volume", "tmpfs").noneMatch(type::is)) {
      reject(type, "use the type bind, volume or tmpfs instead of " + type.text().orElse(""));
    }
    allow(volume.get("volume"), words("nocopy labels"));
  }

  private void allow(Setting mapping, Collection<String> known) {
    for (String key : mapping.except(known)) {
      reject(
          mapping.get(key), REASONS.getOrDefault(key, "Ordeal does not apply this key; " + UNSET));
    }
  }

  private void reject(Setting setting, String reason) {
    var paths = found.computeIfAbsent(reason, any -> new ArrayList<>());
    if (!paths.contains(setting.path())) {
      paths.add(setting.path());
    }
  }

  private static Set<String> words(String text) {
    return Stream.of(text.split(" ")).collect(Collectors.toUnmodifiableSet());
  }

  static int replicas(Setting service) {
    var count = service.get("deploy").get("replicas").text().or(service.get("scale")::text);
    return count.map(Integer::parseInt).orElse(1);
  }
}
