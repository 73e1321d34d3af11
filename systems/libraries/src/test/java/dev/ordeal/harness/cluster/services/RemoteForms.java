package dev.ordeal.harness.cluster.services;

import dev.ordeal.harness.internal.services.LaunchSteps;

/** Lets a test run on this machine what an SSH host would run. */
public final class RemoteForms {
  private RemoteForms() {}

  /** Returns a copy that has the command and the files of a host, and no launch steps. */
  public static Service of(Service service) {
    return service.with(service.spec().remote().withLaunchSteps(LaunchSteps.PLAIN));
  }
}
