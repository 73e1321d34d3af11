package dev.ordeal.checkers;

import java.util.List;

/** The result of one experiment of the default plan: a named fault, and the check after it. */
public interface ExperimentResult {
  /** How an experiment ended. The constants are declared from least to most serious. */
  enum Status {
    /** It showed nothing, for the reason in {@link ExperimentResult#detail()}. */
    NOT_RUN,
    /** Its fault took effect, it reached its goal, and the system passed the check. */
    PASSED,
    /** It caused only anomalies that the trial accepts. */
    ACCEPTED,
    /** Its fault did not take effect, it missed its goal, or its check was not decided. */
    INCONCLUSIVE,
    /** It caused an anomaly that the trial does not accept. */
    FAILED
  }

  /** Returns the name, which is the same in every run, such as {@code app->db: add latency}. */
  String name();

  /** Returns how the experiment ended. */
  Status status();

  /** Returns the anomalies that the experiment caused, including the accepted ones. */
  List<Anomaly> anomalies();

  /** Returns why the experiment did not pass, for display; empty if its anomalies say it all. */
  String detail();

  /** Returns the remarks that do not affect the status, such as a thread that died. */
  List<String> notes();

  /** Returns the command that runs only this experiment. */
  String command();
}
