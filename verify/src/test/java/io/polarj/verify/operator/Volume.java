package io.polarj.verify.operator;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The expected state of a volume and its snapshots. */
@NullMarked
final class Volume {
  final String name;
  final NavigableMap<Integer, Content> snapshots = new TreeMap<>();
  Content content;

  Volume(String name, Content content) {
    this.name = name;
    this.content = content;
  }

  Rows rows() {
    return content.rows().orElseThrow();
  }
}
