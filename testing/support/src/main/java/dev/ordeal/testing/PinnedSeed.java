package dev.ordeal.testing;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Restores the build's seed after each test class, because tests of the setting change it. */
public final class PinnedSeed implements AfterAllCallback {
  private static final String PROPERTY = "ordeal.seed";

  private final @Nullable String seed = System.getProperty(PROPERTY);

  /** Creates the extension; JUnit calls this constructor before it runs a test. */
  public PinnedSeed() {}

  @Override
  public void afterAll(ExtensionContext context) {
    if (seed != null) {
      System.setProperty(PROPERTY, seed);
    }
  }
}
