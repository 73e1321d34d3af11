package dev.ordeal.checkers.internal.catalogue;

/** A class of anomalies that matters to the judge, or to the text of a verdict. */
public enum AnomalyTrait {
  /** An acknowledged write was overwritten by one that did not see it, or some replica lacks it. */
  OVERWRITE,
  /** The system is stuck. */
  LIVENESS,
  /** A call hung until the harness ended it. Damage that remained afterwards matters more. */
  HANG,
  /** Work was still undone when the recovery time was over. */
  UNFINISHED,
  /** An observer shows it for certain, so checks can pass beside it if the baseline has it too. */
  CERTAIN,
  /** It fails no check, because only the comparison with the control shows it. */
  CONTROLLED,
  /** Its witness is a few claims that contradict each other, so a verdict must show them all. */
  RIVALRY,
  /** Something happened twice, so a verdict must show the operations that did it. */
  REPETITION,
  /** Other anomalies often cause it. */
  CONSEQUENCE;

  /** Returns whether the catalogue gives this trait to the anomaly of a name. */
  public boolean isOf(String anomaly) {
    var entry = AnomalyCatalogue.ENTRIES.get(anomaly);
    return entry != null && entry.traits().contains(this);
  }
}
