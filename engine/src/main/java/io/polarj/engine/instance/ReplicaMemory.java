package io.polarj.engine.instance;

import io.polarj.engine.kernel.WarmStart;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a replica lends to the primary that starts on its node.
 *
 * @param warmStart its pages and redo
 * @param catalog null if the replica has none
 */
@NullMarked
public record ReplicaMemory(WarmStart warmStart, @Nullable ReplicaCatalog catalog) {
  public static ReplicaMemory none() {
    return new ReplicaMemory(WarmStart.cold(), null);
  }
}
