package dev.ordeal.harness.internal.hosts;

import dev.ordeal.results.internal.environment.Setting;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hosts that a user has named, and how to prepare them.
 *
 * @param names the destinations of {@code ssh}
 * @param config replaces the user's OpenSSH configuration file
 * @param addresses the declared IP address of a host, by its name
 * @param folder the folder on each host in which a run creates its own
 * @param uploads the absolute paths of the files and folders to copy to each host
 * @param install the scripts that run on each host before its nodes start
 */
public record HostSettings(
    List<String> names,
    Optional<Path> config,
    Map<String, String> addresses,
    String folder,
    List<Path> uploads,
    List<String> install) {
  private static final Pattern DESTINATION = Pattern.compile("\\w[\\w.@:/+%\\[\\]-]*");

  /** Rejects a name that {@code ssh} or a proxy command could take for more than a name. */
  public HostSettings {
    for (String name : names) {
      if (!DESTINATION.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "a host must be named as for ssh, such as db1, me@db1 or ssh://me@db1:2222, but was '"
                + name
                + "'");
      } else if (names.indexOf(name) != names.lastIndexOf(name)) {
        throw new IllegalArgumentException("the host " + name + " is named twice");
      }
    }
  }

  /** Returns the default settings for some hosts. */
  public static HostSettings of(List<String> names) {
    return new HostSettings(names, Optional.empty(), Map.of(), "/var/tmp", List.of(), List.of());
  }

  /** Returns the hosts of a trial after {@code ordeal.hosts} and its like have been applied. */
  public static Optional<HostSettings> configured(Optional<HostSettings> own) {
    var named =
        Setting.HOSTS
            .find()
            .map(text -> Stream.of(text.split(",", -1)).map(String::strip).toList());
    return own.or(() -> named.map(HostSettings::of))
        .map(hosts ->
            new HostSettings(
                named.orElse(hosts.names),
                Setting.HOSTS_CONFIG.find().map(Path::of).or(hosts::config),
                hosts.addresses,
                hosts.folder,
                hosts.uploads,
                hosts.install));
  }

  /** Returns a copy with a configuration file. */
  public HostSettings withConfig(Path file) {
    return new HostSettings(names, Optional.of(file), addresses, folder, uploads, install);
  }

  /** Returns a copy with the address of a host, which must be one of these. */
  public HostSettings withAddress(String host, String address) {
    if (!names.contains(host)) {
      throw new IllegalArgumentException("host must be one of " + names + ", but was " + host);
    }
    var all = new HashMap<>(addresses);
    all.put(host, address);
    return new HostSettings(names, config, all, folder, uploads, install);
  }

  /** Returns a copy with another folder. */
  public HostSettings withFolder(String other) {
    return new HostSettings(names, config, addresses, other, uploads, install);
  }

  /** Returns a copy with a further upload, whose last name must be new. */
  public HostSettings withUpload(Path local) {
    Path path = local.toAbsolutePath().normalize();
    if (path.getFileName() == null
        || uploads.stream().anyMatch(one -> one.endsWith(path.getFileName()))) {
      throw new IllegalArgumentException(
          "each upload needs a last name of its own, but " + path + " has none");
    }
    var all = Stream.concat(uploads.stream(), Stream.of(path)).toList();
    return new HostSettings(names, config, addresses, folder, all, install);
  }

  /** Returns a copy with a further script. */
  public HostSettings withInstall(String script) {
    var all = Stream.concat(install.stream(), Stream.of(script)).toList();
    return new HostSettings(names, config, addresses, folder, uploads, all);
  }

  /** Returns a phrase for the description of a backend. */
  public String describe() {
    return "on " + String.join(", ", names) + " over SSH";
  }
}
