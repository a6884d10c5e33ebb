package io.polarj.sql.bind;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A growing list that finds the first position of an element by its hash code. */
@NullMarked
final class Numbering<T> {
  private final List<T> elements;
  private final Map<T, Integer> positions = new HashMap<>();
  private int indexed;

  /** Appends to the given list. Its owner may append too, but must not change its elements. */
  Numbering(List<T> elements) {
    this.elements = elements;
  }

  /** Returns -1 if the element is absent. */
  int indexOf(T element) {
    for (; indexed < elements.size(); indexed++) {
      positions.putIfAbsent(elements.get(indexed), indexed);
    }
    return positions.getOrDefault(element, -1);
  }

  /** The position of the element, which is appended if it is absent. */
  int intern(T element) {
    int position = indexOf(element);
    if (position >= 0) {
      return position;
    }
    elements.add(element);
    return elements.size() - 1;
  }
}
