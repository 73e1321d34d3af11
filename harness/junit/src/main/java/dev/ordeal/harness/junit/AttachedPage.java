package dev.ordeal.harness.junit;

import dev.ordeal.harness.Run;
import dev.ordeal.results.report.internal.ReportPage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.MediaType;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Attaches the HTML report of a run to the JUnit report of its test. Attachments require JUnit
 * 5.12. With an older version nothing is attached, but the failure message still names the report.
 */
final class AttachedPage {
  private AttachedPage() {}

  static void publish(ExtensionContext context, Run run) {
    Path page = run.directory().resolve(ReportPage.FILE);
    if (Files.exists(page)) {
      try {
        context.publishFile(
            run.directory().getFileName() + ".html",
            MediaType.create("text", "html", StandardCharsets.UTF_8),
            file -> Files.copy(page, file, StandardCopyOption.REPLACE_EXISTING));
      } catch (LinkageError | RuntimeException refused) {
        System.getLogger(AttachedPage.class.getName())
            .log(System.Logger.Level.DEBUG, "cannot attach the HTML report " + page, refused);
      }
    }
  }
}
