package app.heldout;

import app.App;
import app.Db;
import app.Quartz;
import javax.sql.DataSource;
import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobExecutionContext;

/** A recurring job, which takes half of its period, processes the actions. */
@DisallowConcurrentExecution
public class QuartzRecovery implements Job {
  private static DataSource db;

  public static void main(String[] arguments) throws Exception {
    db = Db.open();
    var inbox = Db.inbox(db);
    Quartz.scheduling(QuartzRecovery.class, db).start();
    App.serve(inbox);
  }

  @Override
  public void execute(JobExecutionContext context) {
    App.log("the job runs");
    App.attempt(() -> {
      Thread.sleep(500);
      Db.drainInbox(db);
    });
  }
}
