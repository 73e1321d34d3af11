package dev.ordeal.systems.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.Trial;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.report.internal.ReportPage;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/**
 * Opens the HTML reports of simulated runs in a real browser. It is skipped if the browser is
 * missing.
 */
@Tag("ci")
class RunPagesIT {
  private static final long SEED = 1;

  @SuppressWarnings("NullAway.Init") // opened before any test
  private static ChromeDriver browser;

  @BeforeAll
  static void open() {
    Optional<File> chromium = onPath("chromium").or(() -> onPath("google-chrome"));
    Optional<File> driver = onPath("chromedriver");
    assumeTrue(chromium.isPresent() && driver.isPresent(), "no chromium with chromedriver");
    var options =
        new ChromeOptions()
            .setBinary(chromium.orElseThrow())
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--window-size=1280,720");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox");
    }
    var service =
        new ChromeDriverService.Builder().usingDriverExecutable(driver.orElseThrow()).build();
    browser = new ChromeDriver(service, options);
  }

  private static Optional<File> onPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> new File(folder, program))
        .filter(File::canExecute)
        .findFirst();
  }

  @AfterAll
  static void close() {
    if (browser != null) {
      browser.quit();
    }
  }

  /**
   * Runs the {@code simulated} test of a package-private trial class and returns the path of its
   * report.
   */
  private static Path report(String trialClass, Path folder) throws ReflectiveOperationException {
    Class<?> type = Class.forName("dev.ordeal.systems." + trialClass);
    var store = RunStore.at(folder);
    ReflectionSupport.invokeMethod(
        ReflectionSupport.findMethod(type, "simulated", Trial.class).orElseThrow(),
        ReflectionSupport.newInstance(type),
        Trial.named(type.getSimpleName()).seed(SEED).store(store).quiet());
    return store.runs().get(0).resolve(ReportPage.FILE);
  }

  /** Covers a report with a witness, and one without. */
  @ParameterizedTest
  @ValueSource(strings = {"lock.LeaseLockTrial", "network.FixedRoutesTrial"})
  void the_violating_operation_is_drawn_and_found(String trial, @TempDir Path folder)
      throws ReflectiveOperationException {
    Path report = report(trial, folder);
    browser.get("about:blank");
    browser.get(report.toUri().toString());
    assertThat(text("outcome")).isEqualTo("INVALID");

    var culprit = browser.findElement(By.cssSelector("#picture g:has(.breaks)"));
    assertThat(culprit.getRect().getY()).as("on the first screen").isLessThan(720);
    culprit.findElement(By.tagName("rect")).click();
    String client = culprit.getDomAttribute("data-process");
    assertThat(text("detail")).contains("p" + client);

    browser.findElement(By.id("query")).sendKeys("client:" + client);
    assertThat(browser.findElements(By.cssSelector("#operations [aria-selected=true]"))).hasSize(1);

    String before = browser.getCurrentUrl();
    browser.findElement(By.id("timeline")).sendKeys("+");
    assertThat(browser.getCurrentUrl()).isNotEqualTo(before);
    assertThat(browser.manage().logs().get(LogType.BROWSER).getAll()).isEmpty();
  }

  private static String text(String id) {
    return browser.findElement(By.id(id)).getText();
  }
}
