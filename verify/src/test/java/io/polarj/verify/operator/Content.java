package io.polarj.verify.operator;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a volume or a snapshot must hold. Immutable.
 *
 * @param rows empty without a database, and for a snapshot in log mode, which has no pages
 * @param files the text of the operator's own files, by path
 */
@NullMarked
record Content(Optional<Rows> rows, Map<String, String> files) {
  static final Content NONE = new Content(Optional.empty(), Map.of());

  /** The paths that the operator uses. */
  static final List<String> PATHS = List.of("/one", "/two", "/three");

  Content with(Rows other) {
    return new Content(Optional.of(other), files);
  }

  /** Null removes the file. */
  Content withFile(String path, @Nullable String text) {
    Map<String, String> changed = new TreeMap<>(files);
    changed.compute(path, (_, _) -> text);
    return new Content(rows, changed);
  }
}
