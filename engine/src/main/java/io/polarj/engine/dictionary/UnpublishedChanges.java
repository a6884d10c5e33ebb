package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectKey;
import java.util.HashSet;
import java.util.Set;

/** What the DICTIONARY records have changed since the catalog was last updated. Not thread-safe. */
final class UnpublishedChanges {
  final Set<Long> tables = new HashSet<>();
  final Set<ObjectKey> objects = new HashSet<>();
  boolean schemas;
  boolean allObjects;

  void add(ChangeScope scope) {
    schemas |= scope.schemas();
    if (scope.objects() == null) {
      allObjects = true;
    } else {
      objects.addAll(scope.objects());
    }
  }
}
