package dev.ordeal.harness.cluster.containers;

import com.github.dockerjava.api.command.BuildImageResultCallback;
import com.github.dockerjava.api.command.PullImageResultCallback;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Image;
import dev.ordeal.harness.cluster.SetupFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * Finds, pulls and builds container images on one container engine, and removes old images that
 * Ordeal built.
 */
final class Images {
  private static final Duration PULL = Duration.ofMinutes(5);

  /**
   * How long a pull may stay silent. An engine that cannot reach its registry hangs for minutes.
   */
  private static final Duration SILENCE = Duration.ofSeconds(20);

  private static final Duration BUILD = Duration.ofMinutes(10);
  private static final Duration KEPT = Duration.ofDays(1);

  private final ContainerEngine engine;

  Images(ContainerEngine engine) {
    this.engine = engine;
  }

  /**
   * Returns an image's name after applying the user's Testcontainers mirror or substitutor. The
   * name always has a tag, because the engine would otherwise pull all tags.
   */
  static String named(String image) {
    return ImageNameSubstitutor.instance()
        .apply(DockerImageName.parse(image))
        .asCanonicalNameString();
  }

  /** Returns a container for exactly this image name. Mirrors do not have locally built images. */
  static GenericContainer<?> container(String name) {
    return new GenericContainer<>(
        new RemoteDockerImage(DockerImageName.parse(name))
            .withImageNameSubstitutor(ImageNameSubstitutor.noop()));
  }

  boolean present(String name) {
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

  /** Returns whether an image is present or could be pulled in time. A failure is not retried. */
  boolean obtain(String image, Duration bound) {
    var name = named(image);
    if (present(name)) {
      return true;
    }
    if (engine.isUnobtainable(name)) {
      return false;
    }
    try {
      pull(name, bound);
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
  String require(String image) {
    var name = named(image);
    obtainNamed(name);
    return name;
  }

  /** Pulls an image by its exact name if the engine does not have it. */
  void obtainNamed(String name) {
    if (!present(name)) {
      pull(name, PULL);
    }
  }

  private void pull(String name, Duration bound) {
    var image = DockerImageName.parse(name);
    try (var pull =
        engine
            .client()
            .pullImageCmd(image.getUnversionedPart())
            .withTag(image.getVersionPart())
            .exec(new PullImageResultCallback())) {
      if (isDone(pull, SILENCE)) {
        return;
      }
      if (!pull.awaitStarted(0, TimeUnit.SECONDS)) {
        throw absent(name, "no registry responded within " + SILENCE.toSeconds() + " s", null);
      }
      if (!isDone(pull, bound.minus(SILENCE))) {
        throw absent(name, "the pull did not finish within " + bound.toSeconds() + " s", null);
      }
    } catch (DockerException | DockerClientException | IOException failure) {
      throw absent(name, String.valueOf(failure.getMessage()).strip(), failure);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
      throw absent(name, "the pull was interrupted", interrupt);
    }
  }

  private static boolean isDone(PullImageResultCallback pull, Duration bound)
      throws InterruptedException {
    return pull.awaitCompletion(bound.toMillis(), TimeUnit.MILLISECONDS);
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
  void copyFrom(ContainerEngine other, String name) {
    if (present(name)) {
      return;
    }
    other.call(
        "sending the image " + name,
        BUILD,
        () -> {
          try (var image = other.client().saveImageCmd(name).exec()) {
            return engine.client().loadImageCmd(image).exec();
          }
        });
  }

  /** Builds an image from a folder that holds a Dockerfile. */
  void build(String name, String kind, Path folder) {
    try (var build =
        engine
            .client()
            .buildImageCmd()
            .withBaseDirectory(folder.toFile())
            .withDockerfile(folder.resolve("Dockerfile").toFile())
            .withTags(Set.of(name))
            .withLabels(Map.of(Labels.IMAGE, kind))
            .withRemove(true)
            .withForcerm(true)
            .exec(new BuildImageResultCallback())) {
      build.awaitImageId(BUILD.toSeconds(), TimeUnit.SECONDS);
    } catch (RuntimeException | IOException failure) {
      throw new SetupFailure(
          "cannot build the image " + name + ": " + failure.getMessage(), failure);
    }
  }

  /** Removes Ordeal's images that are older than a day and unused, except {@code keep}. */
  void clearOut(String kind, String keep) {
    var filter = Map.of(Labels.IMAGE, kind);
    long oldest = Instant.now().minus(KEPT).getEpochSecond();
    for (Image image : engine.client().listImagesCmd().withLabelFilter(filter).exec()) {
      var tags = image.getRepoTags() == null ? new String[0] : image.getRepoTags();
      if (image.getCreated() < oldest && !List.of(tags).contains(keep)) {
        try {
          engine.client().removeImageCmd(image.getId()).exec();
        } catch (DockerException inUse) {
          System.getLogger(Images.class.getName())
              .log(System.Logger.Level.DEBUG, "kept the image " + image.getId(), inUse);
        }
      }
    }
  }
}
