package dev.ordeal.testing;

import java.util.Properties;
import java.util.stream.Collectors;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Leaves out the tests with the tag {@code ci}, unless {@code tests.groups} names their {@link
 * TestGroup}s. Tests that are selected by name, with {@code -Dtest} or {@code -Dit.test}, always
 * run.
 *
 * <p>Without the property, it keeps every test. That is the case in an IDE, and in Maven's own JVM,
 * where Surefire finds the classes for its forks without the properties of the build's profiles.
 */
public final class GroupFilter implements PostDiscoveryFilter {
  private final Properties settings;

  /** Creates the filter for the system properties; JUnit calls this constructor. */
  public GroupFilter() {
    this(System.getProperties());
  }

  GroupFilter(Properties settings) {
    this.settings = settings;
  }

  @Override
  public FilterResult apply(TestDescriptor test) {
    if (isSet("test") || isSet("it.test")) {
      return FilterResult.included("selected by name");
    }
    var tags = test.getTags().stream().map(TestTag::getName).collect(Collectors.toSet());
    var selected = TestGroup.parse(settings.getProperty("tests.groups", "all"));
    return FilterResult.includedIf(selected.containsAll(TestGroup.of(tags)));
  }

  private boolean isSet(String name) {
    return !settings.getProperty(name, "").isBlank();
  }
}
