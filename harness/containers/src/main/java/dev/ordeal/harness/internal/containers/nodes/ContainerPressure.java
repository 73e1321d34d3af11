package dev.ordeal.harness.internal.containers.nodes;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Statistics;
import com.google.gson.JsonObject;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Pressure;
import dev.ordeal.harness.internal.nodes.ProcessLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Limits the resources of containers. CPU time and memory are limited through cgroups, as {@code
 * docker update} does. File descriptors are limited through the resource limits of the container's
 * processes, which must be visible on this machine.
 */
final class ContainerPressure implements Pressure {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Function<Node, NodeContainer> containers;

  ContainerPressure(Function<Node, NodeContainer> containers) {
    this.containers = containers;
  }

  @Override
  public Optional<String> obstacle(Resource resource, Node node) {
    if (resource != Resource.FILES) {
      return Optional.empty();
    }
    return ProcessLimits.obstacle()
        .or(() ->
            containers.apply(node).localPids().isEmpty()
                ? Optional.of(
                    "the processes of container "
                        + node.name()
                        + " are not visible on this machine: this requires a local engine and"
                        + " root. Use starveCpu or starveMemory, or run the nodes as processes")
                : Optional.empty());
  }

  @Override
  public Pressed press(Node node, Resource resource, double left) {
    return switch (resource) {
      case CPU -> quota(node, left);
      case MEMORY -> memory(node, (long) left);
      case FILES ->
          ProcessLimits.leave(containers.apply(node).localPids(), resource, (long) left)::run;
    };
  }

  private Pressed quota(Node node, double share) {
    var before = containers.apply(node).hostConfig().orElseThrow(() -> stopped(node));
    change(node, ProcessorLimit.pressed(before, share));
    return () -> change(node, ProcessorLimit.restored(before));
  }

  private void change(Node node, JsonObject limits) {
    var target = "/containers/" + containers.apply(node).id() + "/update";
    var engine = containers.apply(node).engine();
    engine.call(
        "changing the CPU limit of " + node.name(),
        () -> {
          engine.api().post(target, limits, TIMEOUT);
          return true;
        });
  }

  /** Limits memory to usage plus {@code left}. An engine cannot restore "unlimited" afterwards. */
  private Pressed memory(Node node, long left) {
    var now = read(node, Resource.MEMORY).orElseThrow(() -> stopped(node));
    setMemory(node, now.used() + left);
    return () -> setMemory(node, now.limit());
  }

  private void setMemory(Node node, long bytes) {
    var id = containers.apply(node).id();
    var engine = containers.apply(node).engine();
    engine.call(
        "changing the memory limit of " + node.name(),
        () ->
            engine.client().updateContainerCmd(id).withMemory(bytes).withMemorySwap(bytes).exec());
  }

  private static IllegalStateException stopped(Node node) {
    return new IllegalStateException(node.name() + " is not running; start it first");
  }

  @Override
  public Optional<Reading> read(Node node, Resource resource) {
    if (resource == Resource.FILES) {
      return ProcessLimits.read(containers.apply(node).localPids(), resource);
    }
    if (!containers.apply(node).running()) {
      return Optional.empty();
    }
    var stats = statistics(node);
    return resource == Resource.CPU ? cpu(stats) : memory(stats);
  }

  private static Optional<Reading> cpu(Statistics stats) {
    return Optional.ofNullable(stats.getCpuStats().getThrottlingData())
        .map(data -> new Reading(0, Long.MAX_VALUE, orZero(data.getThrottledPeriods())));
  }

  private static Optional<Reading> memory(Statistics stats) {
    var memory = stats.getMemoryStats();
    return memory == null || memory.getLimit() == null
        ? Optional.empty()
        : Optional.of(
            new Reading(orZero(memory.getUsage()), memory.getLimit(), orZero(memory.getFailcnt())));
  }

  private static long orZero(@Nullable Long value) {
    return value == null ? 0 : value;
  }

  /** Reads the first frame of the statistics stream; a one-off request would wait a second. */
  private Statistics statistics(Node node) {
    var id = containers.apply(node).id();
    var engine = containers.apply(node).engine();
    return engine.call(
        "reading the statistics of " + node.name(),
        () -> {
          try (var first = new FirstFrame()) {
            engine.client().statsCmd(id).exec(first);
            return first.frame.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
          }
        });
  }

  private static final class FirstFrame extends ResultCallback.Adapter<Statistics> {
    private final CompletableFuture<Statistics> frame = new CompletableFuture<>();

    @Override
    public void onNext(Statistics statistics) {
      frame.complete(statistics);
    }

    @Override
    public void onError(Throwable failure) {
      frame.completeExceptionally(failure);
    }
  }
}
