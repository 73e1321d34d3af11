package dev.ordeal.harness.internal.containers.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Finds the settings of a Compose file that Ordeal would otherwise drop without notice. */
final class ComposeKeys {
  private static final Set<String> TOP =
      Set.of("name", "version", "services", "networks", "volumes");

  /** The keys that {@link ComposeProject} and {@link ComposeContainer} apply. */
  private static final String APPLIED =
      "image build command entrypoint environment depends_on ports expose healthcheck deploy"
          + " restart scale volumes tmpfs user working_dir networks container_name hostname labels"
          + " init shm_size mem_limit read_only ulimits cap_add cap_drop";

  /** The keys that Compose has resolved, and those whose job Ordeal does. */
  private static final String IGNORED =
      "env_file profiles extends pull_policy logging stop_grace_period develop tty stdin_open";

  private static final Set<String> SERVICE = Set.of((APPLIED + " " + IGNORED).split(" "));

  private ComposeKeys() {}

  /** Returns the unsupported settings, such as {@code services.db.network_mode}. */
  static List<String> unsupported(Setting project) {
    var found = new ArrayList<>(project.except(TOP));
    for (String kind : List.of("networks", "volumes")) {
      var all = project.get(kind);
      all.keys()
          .forEach(name -> found.addAll(all.get(name).except(Set.of("name", "driver", "labels"))));
    }
    var services = project.get("services");
    services.keys().forEach(name -> addUnsupported(services.get(name), found));
    return found;
  }

  private static void addUnsupported(Setting service, List<String> found) {
    found.addAll(service.except(SERVICE));
    found.addAll(service.get("deploy").except(Set.of("replicas", "restart_policy")));
    var networks = service.get("networks");
    networks.keys().forEach(name -> found.addAll(networks.get(name).except(Set.of("aliases"))));

    for (Setting volume : service.get("volumes").items()) {
      var type = volume.get("type");
      if (!type.is("bind") && !type.is("volume") && !type.is("tmpfs")) {
        found.add(type.path() + ": " + type.text().orElse(""));
      }
    }
  }

  /** Returns the named volumes that several containers would share. */
  static List<String> sharedVolumes(Setting services) {
    var users = new TreeMap<String, Integer>();
    for (String name : services.keys()) {
      var service = services.get(name);
      service.get("volumes").items().stream()
          .filter(volume -> volume.get("type").is("volume"))
          .flatMap(volume -> volume.get("source").text().stream())
          .forEach(volume -> users.merge(volume, replicas(service), Integer::sum));
    }
    users.values().removeIf(count -> count < 2);
    return users.keySet().stream()
        .map(name -> "volumes." + name + " in several containers")
        .toList();
  }

  static int replicas(Setting service) {
    var count = service.get("deploy").get("replicas").text().or(service.get("scale")::text);
    return count.map(Integer::parseInt).orElse(1);
  }
}
