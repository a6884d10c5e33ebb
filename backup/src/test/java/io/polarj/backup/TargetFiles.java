package io.polarj.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The files of a target as a copying tool sees them. It knows the names in
 * docs/reference/BACKUP_TARGETS.md, and shares no code with the product.
 */
@NullMarked
final class TargetFiles {
  static final String CATALOG = "blocks/00/" + "0".repeat(64);
  static final String CATALOG_FLAG = "blocks/00/" + "0".repeat(63) + "1";

  private static final List<String> STRAY_NAMES =
      List.of(".DS_Store", "Thumbs.db", ".20300131-020000-000.Xq3fZ1", "@eaDir/index", "0.partial");
  private static final List<String> DIRECTORIES =
      List.of(
          "",
          "backups/",
          "blocks/",
          "blocks/00/",
          "identity/",
          "keys/",
          "locks/",
          "redo/",
          "schedule/",
          "timelines/");

  enum Order {
    BY_NAME,
    BY_NAME_DESCENDING,
    OLDEST_FIRST,
    NEWEST_FIRST,
    RANDOM
  }

  private record File(byte[] content, FileTime modified) {}

  private final SortedMap<String, File> files;

  private TargetFiles(SortedMap<String, File> files) {
    this.files = files;
  }

  static TargetFiles none() {
    return new TargetFiles(new TreeMap<>());
  }

  static TargetFiles read(Path root) throws IOException {
    TargetFiles target = none();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        target.files.put(
            root.relativize(path).toString(),
            new File(Files.readAllBytes(path), Files.getLastModifiedTime(path)));
      }
    }
    return target;
  }

  /** Leaves a file of another program in the target, and returns it. */
  static Path addStray(Path root, Random random) throws IOException {
    Path file = root.resolve(any(DIRECTORIES, random) + any(STRAY_NAMES, random));
    Files.createDirectories(file.getParent());
    return Files.write(file, new byte[random.nextInt(100)]);
  }

  static String kindOf(String name) {
    if (STRAY_NAMES.stream().anyMatch(name::endsWith)) {
      return "stray";
    }
    if (name.equals(CATALOG) || name.equals(CATALOG_FLAG)) {
      return name.equals(CATALOG) ? "catalog" : "flag";
    }
    return name.replaceFirst("/.*", "");
  }

  /** Each kind is equally likely, however few files it has. */
  String anyName(Random random) {
    Map<String, List<String>> byKind =
        files.keySet().stream()
            .collect(Collectors.groupingBy(TargetFiles::kindOf, TreeMap::new, Collectors.toList()));
    return any(any(List.copyOf(byKind.values()), random), random);
  }

  boolean has(String name) {
    return files.containsKey(name);
  }

  TargetFiles without(String prefix) {
    TargetFiles rest = new TargetFiles(new TreeMap<>(files));
    rest.files.keySet().removeIf(name -> name.startsWith(prefix));
    return rest;
  }

  TargetFiles withTruncated(String name, Random random) {
    TargetFiles damaged = new TargetFiles(new TreeMap<>(files));
    damaged.files.computeIfPresent(
        name,
        (_, file) ->
            new File(
                Arrays.copyOf(file.content, (int) (random.nextDouble() * file.content.length)),
                file.modified));
    return damaged;
  }

  /** Copies these files over others, and stops at or inside the named one. */
  TargetFiles copiedOver(TargetFiles older, Order order, String last, Random random) {
    TargetFiles source = random.nextInt(3) == 0 ? withTruncated(last, random) : without(last);
    TargetFiles copy = new TargetFiles(new TreeMap<>(older.files));
    List<String> names = names(order, random);
    for (String name : names.subList(0, names.indexOf(last) + 1)) {
      File file = source.files.get(name);
      if (file != null) {
        copy.files.put(name, file);
      }
    }
    return copy;
  }

  private List<String> names(Order order, Random random) {
    List<Map.Entry<String, File>> entries = new ArrayList<>(files.entrySet());
    if (order == Order.RANDOM) {
      Collections.shuffle(entries, random);
    } else if (order == Order.OLDEST_FIRST || order == Order.NEWEST_FIRST) {
      entries.sort(Comparator.comparing(entry -> entry.getValue().modified));
    }
    List<String> names = entries.stream().map(Map.Entry::getKey).toList();
    return order == Order.BY_NAME_DESCENDING || order == Order.NEWEST_FIRST
        ? names.reversed()
        : names;
  }

  /** The files that a copy lacks, or has with another content. */
  TargetFiles notIn(TargetFiles copy) {
    TargetFiles rest = new TargetFiles(new TreeMap<>(files));
    rest.files
        .entrySet()
        .removeIf(entry -> {
          File other = copy.files.get(entry.getKey());
          return other != null && Arrays.equals(other.content, entry.getValue().content);
        });
    return rest;
  }

  List<String> kinds() {
    return files.keySet().stream().map(TargetFiles::kindOf).distinct().toList();
  }

  void writeTo(Path root) throws IOException {
    for (Map.Entry<String, File> file : files.entrySet()) {
      Path path = root.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue().content);
    }
  }

  private static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
