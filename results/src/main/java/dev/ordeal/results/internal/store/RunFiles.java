package dev.ordeal.results.internal.store;

/** The names of the files in the directory of a run. */
public final class RunFiles {
  public static final String INFO = "run.json";
  public static final String HISTORY = "history.jsonl";
  public static final String VERDICT = "verdict.json";
  public static final String VERDICT_TEXT = "verdict.txt";
  public static final String DATA = "data";
  public static final String ROOM = ".room";

  private RunFiles() {}
}
