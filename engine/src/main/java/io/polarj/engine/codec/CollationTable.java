package io.polarj.engine.codec;

import io.polarj.engine.schema.Collation;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;

/**
 * The weights and case mappings of a collation, loaded on first use from a resource that {@code
 * RecordCollations} recorded from MySQL. Index keys depend on these resources, so a released one
 * must not change. Thread-safe.
 *
 * <p>A resource is gzipped text. Each section is a line {@code [name]} followed by the runs of a
 * {@link CodePointMap}, one per line in hexadecimal. The resource of a language holds only its
 * differences from {@link Collation#tailoringOf}, and its {@link Contractions}.
 */
public final class CollationTable {
  private static final Map<Collation, CollationTable> BY_SOURCE = new ConcurrentHashMap<>();

  /** A racy cache, which is safe because all fields of a table are final. */
  private static final CollationTable[] BY_ID =
      new CollationTable
          [Collation.DECLARABLE.stream().mapToInt(Collation::id).max().orElseThrow() + 1];

  private static final int LEVEL_SEPARATOR = 1;

  /** MySQL omits this level from the weight string of a text without kana. */
  private static final int KANA_LEVEL = 3;

  private final WeightLevel[] levels;
  private final CodePointMap upper;
  private final CodePointMap lower;

  private CollationTable(Collation source) {
    Map<String, List<int[]>> sections = read("collations/" + source.sqlName() + ".gz");
    levels =
        levels(sections, "[ranks ")
            .mapToObj(n ->
                new WeightLevel(
                    sections.get("[ranks " + n + "]"), sections.get("[weights " + n + "]")))
            .toArray(WeightLevel[]::new);
    upper = new CodePointMap(sections.get("[upper]"));
    lower = new CodePointMap(sections.get("[lower]"));
  }

  private CollationTable(Collation source, CollationTable base) {
    Map<String, List<int[]>> sections = read("collations/" + source.sqlName() + ".gz");
    levels =
        levels(sections, "[tailored ")
            .mapToObj(n ->
                WeightLevel.tailored(
                    n <= base.levels.length ? base.levels[n - 1] : null,
                    sections.get("[tailored " + n + "]"),
                    new Contractions(sections.get("[contractions " + n + "]"))))
            .toArray(WeightLevel[]::new);
    upper = new CodePointMap(sections.get("[upper]"), base.upper::find);
    lower = new CodePointMap(sections.get("[lower]"), base.lower::find);
  }

  private static IntStream levels(Map<String, List<int[]>> sections, String name) {
    return IntStream.iterate(1, n -> sections.containsKey(name + n + "]"), n -> n + 1);
  }

  /** The table of any collation except {@code binary}. */
  public static CollationTable of(Collation collation) {
    CollationTable table = BY_ID[collation.id()];
    if (table == null) {
      CollationTable base = collation.tailoringOf() == null ? null : of(collation.tailoringOf());
      table =
          BY_SOURCE.computeIfAbsent(
              source(collation),
              source ->
                  base == null ? new CollationTable(source) : new CollationTable(source, base));
      BY_ID[collation.id()] = table;
    }
    return table;
  }

  /** The collation whose resource this one uses: all Unicode encodings share those of utf8mb4. */
  public static Collation source(Collation collation) {
    String name = collation.sqlName();
    Collation shared =
        collation.characterSet().isUnicode()
            ? Collation.find("utf8mb4" + name.substring(name.indexOf('_')))
            : null;
    return shared == null ? collation : shared;
  }

  private static Map<String, List<int[]>> read(String resource) {
    String text;
    try (InputStream packed = CollationTable.class.getResourceAsStream(resource);
        InputStream in = new GZIPInputStream(Objects.requireNonNull(packed, resource))) {
      text = new String(in.readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the resource " + resource, e);
    }
    Map<String, List<int[]>> sections = new HashMap<>();
    List<int[]> runs = new ArrayList<>();
    for (String line : text.lines().toList()) {
      if (line.startsWith("[")) {
        runs = new ArrayList<>();
        sections.put(line, runs);
      } else {
        String[] fields = line.split(" ", -1);
        int[] run = new int[fields.length];
        Arrays.setAll(run, i -> HexFormat.fromHexDigits(fields[i]));
        runs.add(run);
      }
    }
    return sections;
  }

  /** Whether the character set of the source collation has this character. */
  public boolean contains(int codePoint) {
    return levels[0].contains(codePoint);
  }

  public int toUpperCase(int codePoint) {
    int[] mapped = upper.find(codePoint);
    return mapped == null ? codePoint : mapped[0];
  }

  public int toLowerCase(int codePoint) {
    int[] mapped = lower.find(codePoint);
    return mapped == null ? codePoint : mapped[0];
  }

  /** The result of MySQL's WEIGHT_STRING. It orders like the sort key but is longer. */
  public byte[] weightString(String value) {
    ByteSink sink = new ByteSink(2 * value.length());
    for (int i = 0; i < levels.length; i++) {
      if (i > 0) {
        sink.putBigEndian(0, 2);
      }
      int start = sink.length();
      levels[i].writeWeights(sink, value);
      if (i == KANA_LEVEL && sink.length() == start) {
        return Arrays.copyOf(sink.toArray(), start - 2);
      }
    }
    return sink.toArray();
  }

  boolean sameWeights(int left, int right) {
    for (WeightLevel level : levels) {
      if (!level.sameWeights(left, right)) {
        return false;
      }
    }
    return true;
  }

  /** See {@link WeightLevel#compareAscii}. */
  int compareAscii(String left, String right) {
    int order = 0;
    for (int i = 0; i < levels.length && order == 0; i++) {
      order = levels[i].compareAscii(left, right);
    }
    return order;
  }

  long asciiHead(String value, int length) {
    return levels[0].asciiHead(value, length);
  }

  void writeKey(ByteSink sink, String value, boolean padSpace) {
    for (int i = 0; i < levels.length; i++) {
      if (i > 0) {
        sink.put(LEVEL_SEPARATOR);
      }
      levels[i].writeKey(sink, value, padSpace);
    }
  }

  void writeFirstLevel(ByteSink sink, String value, boolean padSpace) {
    levels[0].writeKey(sink, value, padSpace);
  }

  /** All levels have the same contractions. */
  Contractions contractions() {
    return levels[0].contractions();
  }

  int letterCount(int codePoint) {
    return levels[0].ranksOf(codePoint).length;
  }

  /** Writes a key that preserves equality and prefixes, but not necessarily order. */
  void writeWordKey(ByteSink sink, String word) {
    if (levels.length == 1) {
      writeKey(sink, word, false);
    } else {
      word.codePoints().forEach(character -> writeKey(sink, Character.toString(character), false));
    }
  }
}
