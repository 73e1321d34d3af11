package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.BitSet;
import java.util.List;

/**
 * A history that was imported from a file.
 *
 * @param history the imported history
 * @param notes the assumptions and changes that the import made, such as reordering ops, one
 *     sentence each
 * @param preview the first records, each followed by the ops that it became
 * @param orderedByLines the positions of the ops that the file gives the time of the previous op,
 *     and that follow it only because their line does
 */
public record Imported(
    History history, List<String> notes, List<String> preview, BitSet orderedByLines) {
  /** Creates an instance with copies of the collections. */
  public Imported {
    notes = List.copyOf(notes);
    preview = List.copyOf(preview);
    orderedByLines = (BitSet) orderedByLines.clone();
  }

  /** Creates an instance without a preview. */
  public Imported(History history, List<String> notes) {
    this(history, notes, List.of(), new BitSet());
  }

  /** Returns the history in which the lines do not order ops with equal times. */
  public History withTies() {
    var tied = History.builder();
    long time = 0;
    for (Op op : history) {
      time = orderedByLines.get(op.index()) ? time : op.time();
      tied.add(op.withTime(time));
    }
    return tied.build();
  }
}
