package dev.ordeal.harness.internal.containers.compose;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.Ulimit;
import dev.ordeal.harness.internal.containers.engine.Labels;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.testcontainers.containers.GenericContainer;

/** Applies the settings of a Compose service to a container. */
record ComposeContainer(Setting service, BindCopies binds)
    implements Consumer<GenericContainer<?>> {
  @Override
  public void accept(GenericContainer<?> container) {
    container.withLabels(mapping(service.get("labels")));
    service.get("working_dir").text().ifPresent(container::setWorkingDirectory);
    number(service.get("shm_size")).ifPresent(container::setShmSize);
    container.withCreateContainerCmdModifier(
        command ->
            configure(command, Objects.requireNonNull(container.getLabels().get(Labels.CLUSTER))));
  }

  /** Returns the entries of a mapping that have a value. */
  static Map<String, String> mapping(Setting setting) {
    var all = new LinkedHashMap<String, String>();
    setting.keys().forEach(key -> setting.get(key).text().ifPresent(value -> all.put(key, value)));
    return all;
  }

  private static Optional<Long> number(Setting setting) {
    return setting.text().map(Long::parseLong);
  }

  private void configure(CreateContainerCmd command, String cluster) {
    String image = Objects.requireNonNull(command.getImage());
    UnaryOperator<String> copy = source -> binds.replacing(source, cluster, image);
    if (service.get("entrypoint").isPresent()) {
      command.withEntrypoint(service.get("entrypoint").texts());
    }
    service.get("user").text().ifPresent(command::withUser);
    var host = Objects.requireNonNull(command.getHostConfig());
    number(service.get("mem_limit")).ifPresent(host::withMemory);
    if (service.get("init").is("true")) {
      host.withInit(true);
    }
    host.withReadonlyRootfs(service.get("read_only").is("true"))
        .withCapAdd(capabilities("cap_add"))
        .withCapDrop(capabilities("cap_drop"))
        .withUlimits(service.get("ulimits").keys().stream().map(this::limit).toList())
        .withMounts(service.get("volumes").items().stream().map(one -> mount(one, copy)).toList())
        .withTmpFs(
            service.get("tmpfs").texts().stream()
                .map(entry -> (entry + ":").split(":", -1))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
  }

  private Capability[] capabilities(String key) {
    return service.get(key).texts().stream()
        .map(name -> Capability.valueOf(name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "")))
        .toArray(Capability[]::new);
  }

  private Ulimit limit(String name) {
    var limit = service.get("ulimits").get(name);
    long both = number(limit).orElse(0L);
    return new Ulimit(
        name, number(limit.get("soft")).orElse(both), number(limit.get("hard")).orElse(both));
  }

  /** A named volume becomes an anonymous one, so that a trial neither sees nor changes its data. */
  private static Mount mount(Setting volume, UnaryOperator<String> copy) {
    var type = MountType.valueOf(volume.get("type").text().orElseThrow().toUpperCase(Locale.ROOT));
    var mount =
        new Mount()
            .withType(type)
            .withTarget(volume.get("target").text().orElseThrow())
            .withReadOnly(type != MountType.VOLUME && volume.get("read_only").is("true"));
    return type == MountType.BIND
        ? mount.withSource(copy.apply(volume.get("source").text().orElseThrow()))
        : mount;
  }
}
