package dev.ordeal.workloads.internal.actions;

import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The selected fields of a JSON item. A field that the item lacks is null in this list, but {@link
 * #content} distinguishes it from a stored null.
 */
final class JsonRow extends AbstractList<@Nullable Object> {
  /** Stands for a field that a JSON object does not have. */
  enum Field {
    OMITTED
  }

  private final List<@Nullable Object> cells;

  JsonRow(List<@Nullable Object> cells) {
    this.cells = cells;
  }

  /** Returns the columns of any row after its id: one value, or a list of several. */
  static @Nullable Object content(List<?> row) {
    List<?> all = row instanceof JsonRow json ? json.cells : row;
    return all.size() == 2 ? all.get(1) : all.subList(1, all.size());
  }

  /** Returns the value of a cell, or null if it is omitted. */
  static @Nullable Object orNull(@Nullable Object cell) {
    return cell == Field.OMITTED ? null : cell;
  }

  @Override
  public @Nullable Object get(int index) {
    return orNull(cells.get(index));
  }

  @Override
  public int size() {
    return cells.size();
  }
}
