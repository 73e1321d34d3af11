package shop;

import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Creates the schema at the first readiness check, so that the shop starts without a database. */
@RestController
class Readiness {
  private final DataSource db;
  private volatile boolean hasSchema;

  Readiness(DataSource db) {
    this.db = db;
  }

  @GetMapping("/health")
  String health() {
    if (!hasSchema) {
      new ResourceDatabasePopulator(new ClassPathResource("schema.sql")).execute(db);
      hasSchema = true;
    }
    return "up";
  }
}
