package dev.ordeal.results.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Measures how long a browser takes to render an HTML report, and the frame times while the mouse
 * wheel zooms its timeline in and out. The arguments are report files.
 */
public final class PageBench {
  private static final String DRAWN =
      """
      const done = arguments[arguments.length - 1];
      requestAnimationFrame(() => setTimeout(() => done(performance.now())));
      """;

  /** Sends one wheel event before each of 240 frames, and measures the time between frames. */
  private static final String ZOOM =
      """
      const done = arguments[arguments.length - 1];
      const canvas = document.getElementById('timeline');
      const frames = [];
      let last = 0;
      const turn = (now) => {
        if (last) frames.push(now - last);
        last = now;
        if (frames.length === 240) return done(frames);
        const deltaY = frames.length % 120 < 60 ? -120 : 120;
        canvas.dispatchEvent(new WheelEvent('wheel', {deltaY, clientX: 700, cancelable: true}));
        requestAnimationFrame(turn);
      };
      requestAnimationFrame(turn);
      """;

  private PageBench() {}

  public static void main(String[] pages) throws Exception {
    ChromeDriver browser = Browser.open();
    try {
      for (String page : pages) {
        measure(browser, Path.of(page));
      }
    } finally {
      browser.quit();
    }
  }

  private static void measure(ChromeDriver browser, Path page) throws Exception {
    browser.get("about:blank");
    browser.get(page.toAbsolutePath().toUri().toString());
    double drawn = ((Number) browser.executeAsyncScript(DRAWN)).doubleValue();
    List<Double> frames =
        ((List<?>) browser.executeAsyncScript(ZOOM))
            .stream().map(frame -> ((Number) frame).doubleValue()).sorted().toList();
    System.out.printf(
        "%s: %,d bytes, rendered after %.0f ms; frame time p50 %.0f ms, p99 %.0f ms, max %.0f ms%n",
        page, Files.size(page), drawn, frames.get(120), frames.get(237), frames.get(239));
  }
}
