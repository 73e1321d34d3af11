package dev.ordeal.harness.junit;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.results.internal.environment.Setting;
import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A JUnit 5 extension that injects a {@link Trial} into a test method. The test only has to add a
 * workload. A test that needs direct access to the nodes can also declare a {@link Cluster}
 * parameter.
 *
 * <pre>{@code
 * @RegisterExtension static final OrdealExtension ORDEAL = OrdealExtension.on(backend);
 *
 * @Test void survives_partitions(Trial trial) {
 *   trial.workload(LOCK).faults(partition(HALVES).every(ofSeconds(5))).run().assertValid();
 * }
 * }</pre>
 *
 * <p>The trial is named after the test method. Its seed is {@code -Dordeal.seed}, or else random.
 * The seed is printed, published as a report entry, and included in every failure message. If the
 * test calls no assertion on a run, the extension asserts that the run is valid. With
 * {@code @ExtendWith(OrdealExtension.class)}, the test must set the backend itself.
 *
 * <p>Each test has its own trial and cluster, as does each invocation of a parameterized or
 * repeated test. {@code @BeforeEach} and {@code @AfterEach} methods receive the same trial and
 * cluster as their test. If a {@code @BeforeAll} method declares a {@link Cluster} parameter, all
 * trials of the class share that cluster, and it is closed after the last test. If several
 * extensions are registered, the innermost one applies, so a nested class can have its own backend.
 *
 * <p>A trial's name is, for example, {@code LockTest.Paused.survives} in a nested class, or {@code
 * LockTest.survives-2} for the second invocation. Constructor parameters are rejected. A test fails
 * if it never runs its injected trial. Runs in {@code @AfterEach} are asserted too. A failed JUnit
 * assumption skips the test as usual, unless the test has already made an invalid run and called no
 * assertion on it.
 */
public final class OrdealExtension
    implements ParameterResolver,
        BeforeAllCallback,
        BeforeEachCallback,
        BeforeTestExecutionCallback,
        AfterTestExecutionCallback,
        AfterEachCallback,
        AfterAllCallback,
        ExecutionCondition {
  private static final Namespace NAMESPACE = Namespace.create(OrdealExtension.class);

  private final @Nullable Backend backend;

  /** Creates an extension without a backend. Each test sets one with {@link Trial#on(Backend)}. */
  public OrdealExtension() {
    this(null);
  }

  private OrdealExtension(@Nullable Backend backend) {
    this.backend = backend;
  }

  /** Returns an extension whose trials run on the given backend, each on a new cluster. */
  public static OrdealExtension on(Backend backend) {
    return new OrdealExtension(backend);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    takeOver(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    takeOver(context);
  }

  /**
   * Makes this the active extension. JUnit rejects a parameter that two extensions resolve, and
   * calls the innermost extension last.
   */
  private void takeOver(ExtensionContext context) {
    context.getStore(NAMESPACE).put(OrdealExtension.class, this);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    var type = parameter.getParameter().getType();
    var innermost = context.getStore(NAMESPACE).get(OrdealExtension.class);
    return (type == Trial.class || type == Cluster.class)
        && (innermost == null || innermost == this);
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    boolean isCluster = parameter.getParameter().getType() == Cluster.class;
    if (context.getTestMethod().isEmpty()) {
      return ofClass(parameter, context, isCluster);
    }
    var session = session(context);
    // If a test declares both parameters, in either order, the trial must run on that cluster.
    boolean wantsCluster =
        Stream.of(context.getRequiredTestMethod(), parameter.getDeclaringExecutable())
            .flatMap(method -> Stream.of(method.getParameterTypes()))
            .anyMatch(type -> type == Cluster.class);
    Cluster cluster = wantsCluster ? session.cluster() : null;
    return cluster != null && isCluster ? cluster : session.trial();
  }

  /** Resolves a parameter of a constructor or of a {@code @BeforeAll} method. */
  private Object ofClass(ParameterContext parameter, ExtensionContext context, boolean isCluster) {
    boolean isConstructor = parameter.getDeclaringExecutable() instanceof Constructor;
    if (isCluster && !isConstructor) {
      return classCluster(context);
    }
    throw new ParameterResolutionException(
        "a %s cannot be injected into %s: declare it as a parameter of the test method"
                .formatted(
                    isCluster ? "Cluster" : "Trial", isConstructor ? "a constructor" : "@BeforeAll")
            + " or of @BeforeEach");
  }

  /** Returns the cluster that all trials of the class share, one after the other. */
  private Cluster classCluster(ExtensionContext context) {
    var store = context.getStore(NAMESPACE);
    var named = Trial.named(context.getRequiredTestClass().getSimpleName());
    Trial trial = backend == null ? named : named.on(backend);
    return OpenCluster.in(store).orElseGet(() -> OpenCluster.open(trial, store)).cluster();
  }

  private TestSession session(ExtensionContext context) {
    var store = context.getStore(NAMESPACE);
    var session = store.get(context.getUniqueId(), TestSession.class);
    if (session == null) {
      session = new TestSession(context, Optional.ofNullable(backend), store);
      store.put(context.getUniqueId(), session);
    }
    return session;
  }

  @Override
  public void beforeTestExecution(ExtensionContext context) {
    boolean isFactory = AnnotationSupport.isAnnotated(context.getTestMethod(), TestFactory.class);
    context.getStore(NAMESPACE).put(this, EnclosingTest.begin(isFactory));
  }

  @Override
  public void afterTestExecution(ExtensionContext context) {
    var store = context.getStore(NAMESPACE);
    var enclosing = Optional.ofNullable(store.remove(this, EnclosingTest.class));
    enclosing.ifPresent(EnclosingTest::end);
    enclosing
        .flatMap(test -> test.unreported(context.getExecutionException()))
        .ifPresent(failure ->
            context
                .getParent()
                .orElseThrow()
                .getStore(NAMESPACE)
                .put(AssertionError.class, failure));
    var session = store.get(context.getUniqueId(), TestSession.class);
    if (session != null) {
      session.afterTest(context.getExecutionException());
    }
    enclosing.ifPresent(test -> test.report(context.getExecutionException()));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    var session = context.getStore(NAMESPACE).get(context.getUniqueId(), TestSession.class);
    if (session != null) {
      session.settle(context.getExecutionException());
    }
  }

  /**
   * Fails the class if no test of a factory has reported the outcome of its trial, because Surefire
   * 3.0.0-M4 ignores the failure of a factory.
   */
  @Override
  public void afterAll(ExtensionContext context) {
    var unreported = context.getStore(NAMESPACE).remove(AssertionError.class, AssertionError.class);
    if (unreported != null) {
      throw unreported;
    }
  }

  /**
   * Skips the invocations of a parameterized or repeated test that {@code -Dordeal.invocation} does
   * not select. Build tools can select only whole methods.
   */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    var requested = Setting.INVOCATION.find().orElse("");
    var own = context.getTestMethod().map(method -> TestName.invocation(context)).orElse("");
    return requested.isEmpty() || own.isEmpty() || (requested + ".").startsWith(own + ".")
        ? ConditionEvaluationResult.enabled("this invocation is selected")
        : ConditionEvaluationResult.disabled(
            "-D" + TestName.INVOCATION + "=" + requested + " selects another invocation");
  }
}
