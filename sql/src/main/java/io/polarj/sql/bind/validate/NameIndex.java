package io.polarj.sql.bind.validate;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the elements of a list by name, ignoring case. The list may grow. It is scanned until it
 * has proved long and often used, and indexed from then on. Not thread-safe.
 */
@NullMarked
public final class NameIndex {
  private static final int MAX_SCANS = 16;

  private final List<String> names;
  private final Map<String, List<Integer>> positions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private int scans;
  private int indexed;

  public <T> NameIndex(List<T> elements, Function<T, String> name) {
    this.names = Lists.transform(elements, name::apply);
  }

  /** The ascending positions of the elements with that name. */
  public List<Integer> find(String name) {
    if (names.size() <= MAX_SCANS || scans++ < MAX_SCANS) {
      return scan(name);
    }
    for (; indexed < names.size(); indexed++) {
      positions.computeIfAbsent(names.get(indexed), _ -> new ArrayList<>(1)).add(indexed);
    }
    return positions.getOrDefault(name, List.of());
  }

  private List<Integer> scan(String name) {
    List<Integer> found = new ArrayList<>(1);
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).equalsIgnoreCase(name)) {
        found.add(i);
      }
    }
    return found;
  }
}
