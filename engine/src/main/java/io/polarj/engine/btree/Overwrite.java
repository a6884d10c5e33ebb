package io.polarj.engine.btree;

import io.polarj.engine.page.ByteDiff;
import org.jspecify.annotations.NullMarked;

/**
 * What a {@link KeyChange} knows in advance if it keeps the length of the value. A tree may then
 * neither copy nor compare the stored value.
 */
@NullMarked
public interface Overwrite {
  /** The length of the prefix of the stored value that {@link Modifier#apply} needs. */
  int inspectedBytes();

  /** Reports ranges of the new value that include every changed byte. */
  void changedRanges(ByteDiff.Range ranges);
}
