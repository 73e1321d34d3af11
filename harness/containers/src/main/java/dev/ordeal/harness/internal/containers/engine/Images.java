package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.BuildResponseItem;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.PullResponseItem;
import com.github.dockerjava.api.model.ResponseItem;
import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.containers.engine.Transfer.Timeouts;
import dev.ordeal.harness.internal.platform.Architecture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategy;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * Finds, pulls and builds container images on one container engine, and removes old images that
 * Ordeal built.
 */
public final class Images {
  private static final System.Logger LOG = System.getLogger(Images.class.getName());
  private static final Duration REPORT = Duration.ofSeconds(10);

  /**
   * An engine that cannot reach its registry hangs for minutes, so the first response must come
   * soon. Later, an engine reports only every 512 KiB, which takes long on a slow connection.
   */
  private static final Timeouts PULL =
      new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(3), REPORT);

  /** An engine is silent while it receives the files of a build, or unpacks an image. */
  private static final Timeouts UPLOAD =
      new Timeouts(Duration.ofMinutes(10), Duration.ofMinutes(10), REPORT);

  private static final Duration UNLIMITED = Duration.ofDays(1);
  private static final Duration KEPT = Duration.ofDays(1);

  /** Leaves readiness checks to Ordeal: a node has no mapped port, and may have no shell. */
  private static final WaitStrategy READY_AT_ONCE =
      new AbstractWaitStrategy() {
        @Override
        protected void waitUntilReady() {}
      };

  private final Engine engine;
  private final Timeouts pullTimeouts;
  private final Consumer<String> reports;

  public Images(Engine engine) {
    this(engine, PULL, report -> LOG.log(System.Logger.Level.INFO, report));
  }

  /** Uses the given timeouts for pulls, and passes progress reports to the consumer. */
  public Images(Engine engine, Timeouts pullTimeouts, Consumer<String> reports) {
    this.engine = engine;
    this.pullTimeouts = pullTimeouts;
    this.reports = reports;
  }

  /**
   * Returns an image's name after applying the user's Testcontainers mirror or substitutor. The
   * name always has a tag, because the engine would otherwise pull all tags.
   */
  public static String named(String image) {
    return ImageNameSubstitutor.instance()
        .apply(DockerImageName.parse(image))
        .asCanonicalNameString();
  }

  /** Returns a container for exactly this image name. Mirrors do not have locally built images. */
  public static GenericContainer<?> container(String name) {
    GenericContainer<?> container =
        new GenericContainer<>(
            new RemoteDockerImage(DockerImageName.parse(name))
                .withImageNameSubstitutor(ImageNameSubstitutor.noop()));
    return container.waitingFor(READY_AT_ONCE);
  }

  public boolean present(String name) {
    return engine.call(
        "looking for the image " + name,
        () -> {
          try {
            engine.client().inspectImageCmd(name).exec();
            return true;
          } catch (NotFoundException absent) {
            return false;
          }
        });
  }

  /** Returns the id of a present image, which unlike its name identifies its content. */
  public String id(String name) {
    return engine.call(
        "inspecting the image " + name,
        () -> String.valueOf(engine.client().inspectImageCmd(name).exec().getId()));
  }

  /** Returns whether an image is present or could be pulled. A failure is not retried. */
  public boolean obtain(String image) {
    var name = named(image);
    if (present(name)) {
      return true;
    }
    if (engine.isUnobtainable(name)) {
      return false;
    }
    try {
      pull(name, Optional.empty());
      return true;
    } catch (SetupFailure unreachable) {
      engine.cannotObtain(name);
      return false;
    }
  }

  /**
   * Pulls an image if the engine does not have it.
   *
   * @return the image's name on the engine
   * @throws SetupFailure if the image is missing and cannot be pulled
   */
  public String require(String image) {
    return require(image, Optional.empty());
  }

  /** Also pulls an image that the engine has only for another platform, such as linux/arm64. */
  public String require(String image, Optional<String> platform) {
    var name = named(image);
    if (!present(name) || platform.filter(wanted -> !isFor(name, wanted)).isPresent()) {
      pull(name, platform);
    }
    return name;
  }

  private boolean isFor(String name, String platform) {
    var image =
        engine.call(
            "inspecting the image " + name, () -> engine.client().inspectImageCmd(name).exec());
    var built = Architecture.named(String.valueOf(image.getArch()));
    return platform.equals(image.getOs())
        || Stream.of(platform.split("/"))
            .anyMatch(part ->
                part.equals(image.getArch())
                    || (built != Architecture.OTHER && Architecture.named(part) == built));
  }

  /** Pulls an image by its exact name if the engine does not have it. */
  public void obtainNamed(String name) {
    if (!present(name)) {
      pull(name, Optional.empty());
    }
  }

  private void pull(String name, Optional<String> platform) {
    var image = DockerImageName.parse(name);
    var wanted = name + platform.map(one -> " for " + one).orElse("");
    var progress = new PullProgress();
    var transfer = new Transfer();
    ResultCallback.Adapter<PullResponseItem> callback = messages(transfer, progress::update);
    try (callback) {
      var command = engine.client().pullImageCmd(image.getUnversionedPart());
      platform.ifPresent(command::withPlatform);
      command.withTag(image.getVersionPart()).exec(callback);
      Runnable report = () -> reports.accept("pulling " + name + ": " + progress.describe());
      if (!transfer.await(pullTimeouts, report)) {
        throw transfer.hasBegun()
            ? stalled(name, progress)
            : absent(wanted, "no registry responded within " + seconds(pullTimeouts.first()), null);
      }
    } catch (ExecutionException | IOException failure) {
      throw absent(wanted, reason(failure), failure);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
      throw absent(name, "the pull was interrupted", interrupt);
    }
    if (!present(name)) {
      throw absent(name, "the engine ended the pull with " + progress.describe(), null);
    }
  }

  /** Returns a callback that fails the transfer if the engine sends an error message. */
  private static <T extends ResponseItem> ResultCallback.Adapter<T> messages(
      Transfer transfer, Predicate<T> isProgress) {
    return transfer.callback(message -> {
      if (message.isErrorIndicated()) {
        transfer.fail(new IOException(error(message)));
      }
      return isProgress.test(message);
    });
  }

  @SuppressWarnings("deprecation") // Some engines send only the older field.
  private static String error(ResponseItem message) {
    var detail = message.getErrorDetail();
    return String.valueOf(detail == null ? message.getError() : detail.getMessage());
  }

  private static String reason(Exception failure) {
    var cause = failure instanceof ExecutionException ? failure.getCause() : null;
    return String.valueOf(Objects.requireNonNullElse(cause, failure).getMessage()).strip();
  }

  private static String seconds(Duration time) {
    return time.toSeconds() + " s";
  }

  private SetupFailure stalled(String name, PullProgress progress) {
    return new SetupFailure(
        ("the pull of %s stalled: it made no progress for %s, with %s. Check the engine's"
                + " connection to the registry, or run docker pull %s first")
            .formatted(name, seconds(pullTimeouts.stall()), progress.describe(), name));
  }

  private static SetupFailure absent(
      String name, String why, @org.jspecify.annotations.Nullable Throwable cause) {
    var text =
        "the image "
            + name
            + " is not on the engine and cannot be pulled ("
            + why
            + "): check its name, load it with docker load, or build one with JavaImage";
    return cause == null ? new SetupFailure(text) : new SetupFailure(text, cause);
  }

  /** Copies an image from another engine if it is missing here; it may not be in any registry. */
  public void copyFrom(Engine other, String name) {
    if (present(name)) {
      return;
    }
    var what = "sending the image " + name;
    var transfer = new Transfer();
    var image = other.call(what, UPLOAD.first(), () -> other.client().saveImageCmd(name).exec());
    try (image) {
      var load = engine.client().loadImageCmd(transfer.watch(image));
      transfer.run(() -> engine.call(what, UNLIMITED, load::exec));
      await(transfer, what);
    } catch (IOException failure) {
      throw new SetupFailure(what + " failed: " + reason(failure), failure);
    }
  }

  /** Builds an image from a folder that holds a Dockerfile. */
  public void build(String name, String kind, Path folder) {
    var what = "building the image " + name;
    var transfer = new Transfer();
    ResultCallback.Adapter<BuildResponseItem> callback = messages(transfer, message -> true);
    try (callback) {
      engine
          .client()
          .buildImageCmd()
          .withBaseDirectory(folder.toFile())
          .withDockerfile(folder.resolve("Dockerfile").toFile())
          .withTags(Set.of(name))
          .withLabels(Map.of(Labels.IMAGE, kind))
          .withRemove(true)
          .withForcerm(true)
          .exec(callback);
      await(transfer, what);
    } catch (DockerException | DockerClientException | IOException failure) {
      throw new SetupFailure(what + " failed: " + reason(failure), failure);
    }
    if (!present(name)) {
      throw new SetupFailure(what + " ended without an image: check the engine's log");
    }
  }

  private void await(Transfer transfer, String what) {
    try {
      if (!transfer.await(UPLOAD, () -> reports.accept("still " + what))) {
        throw new SetupFailure(
            "%s made no progress for %s: the engine is hung or overloaded; check its log"
                .formatted(what, seconds(UPLOAD.stall())));
      }
    } catch (ExecutionException failure) {
      throw new SetupFailure(what + " failed: " + reason(failure), failure);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
      throw new SetupFailure(what + " was interrupted", interrupt);
    }
  }

  /** Removes Ordeal's images that are older than a day and unused, except {@code keep}. */
  public void clearOut(String kind, String keep) {
    var filter = Map.of(Labels.IMAGE, kind);
    long oldest = Instant.now().minus(KEPT).getEpochSecond();
    for (Image image : engine.client().listImagesCmd().withLabelFilter(filter).exec()) {
      var tags = image.getRepoTags() == null ? new String[0] : image.getRepoTags();
      if (image.getCreated() < oldest && !List.of(tags).contains(keep)) {
        try {
          engine.client().removeImageCmd(image.getId()).exec();
        } catch (DockerException inUse) {
          LOG.log(System.Logger.Level.DEBUG, "kept the image " + image.getId(), inUse);
        }
      }
    }
  }

  /** Returns the TCP ports that an image on the engine exposes, in ascending order. */
  public List<Integer> exposedPorts(String name) {
    var config =
        engine.call(
            "inspecting the image " + name,
            () -> engine.client().inspectImageCmd(name).exec().getConfig());
    return Stream.ofNullable(config == null ? null : config.getExposedPorts())
        .flatMap(Arrays::stream)
        .filter(port -> port.getProtocol() == InternetProtocol.TCP)
        .map(ExposedPort::getPort)
        .sorted()
        .toList();
  }

  /** Returns the folders that an image on the engine declares as volumes. */
  public List<String> volumes(String name) {
    return config(name).get("Volumes") instanceof JsonObject volumes
        ? List.copyOf(volumes.keySet())
        : List.of();
  }

  /** Returns the configuration of an image, including the fields that the client library lacks. */
  public JsonObject config(String name) {
    var image =
        engine.call(
            "inspecting the image " + name, () -> engine.client().inspectImageCmd(name).exec());
    var config = new Gson().toJsonTree(image.getRawValues().get("Config"));
    return config.isJsonObject() ? config.getAsJsonObject() : new JsonObject();
  }
}
