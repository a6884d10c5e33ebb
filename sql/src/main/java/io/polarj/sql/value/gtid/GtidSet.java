package io.polarj.sql.value.gtid;

import io.polarj.sql.error.ReplicationError;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An immutable set of global transaction identifiers, with the text and binary forms of MySQL 8.4.
 *
 * <p>The intervals of a source are sorted, and neither overlap nor touch, so equal sets have equal
 * representations.
 */
public final class GtidSet {
  public static final GtidSet EMPTY = new GtidSet(new TreeMap<>());

  /** The highest transaction number. */
  public static final long MAX_NUMBER = Long.MAX_VALUE - 1;

  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern TAG = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]{0,31}");
  private static final Pattern INTERVAL = Pattern.compile("(\\d{1,19})(?:\\s*-\\s*(\\d{1,19}))?");
  private static final int MAX_QUOTED_LENGTH = 200;

  /** Marks the binary form that has tags, in the first and the last byte of its count. */
  private static final long TAGGED_FORMAT = 1L << 56 | 1;

  /** The origin of transactions: a UUID and a lower-case tag, which is empty if there is none. */
  public record Source(UUID uuid, String tag) implements Comparable<Source> {
    private static final Comparator<Source> TEXT_ORDER =
        Comparator.<Source, Long>comparing(
                source -> source.uuid.getMostSignificantBits(), Long::compareUnsigned)
            .thenComparing(source -> source.uuid.getLeastSignificantBits(), Long::compareUnsigned)
            .thenComparing(Source::tag);

    public Source(UUID uuid) {
      this(uuid, "");
    }

    @Override
    public int compareTo(Source other) {
      return TEXT_ORDER.compare(this, other);
    }

    @Override
    public String toString() {
      return tag.isEmpty() ? uuid.toString() : uuid + ":" + tag;
    }
  }

  /** The transaction numbers from {@code first} to {@code last}, both included. */
  public record Interval(long first, long last) {
    @Override
    public String toString() {
      return first == last ? Long.toString(first) : first + "-" + last;
    }
  }

  private final SortedMap<Source, List<Interval>> intervals;

  private GtidSet(SortedMap<Source, List<Interval>> normalized) {
    intervals = Collections.unmodifiableSortedMap(normalized);
  }

  /** The transactions from {@code first} to {@code last}; empty if {@code last < first}. */
  public static GtidSet of(Source source, long first, long last) {
    return normalize(Map.of(source, List.of(new Interval(first, last))));
  }

  /** The first transactions of each source, as many as the map says. */
  public static GtidSet ofCounts(Map<UUID, Long> counts) {
    Map<Source, List<Interval>> all = new TreeMap<>();
    counts.forEach((uuid, count) -> all.put(new Source(uuid), List.of(new Interval(1, count))));
    return normalize(all);
  }

  /** Parses {@code uuid:1-5:tag:7,uuid:1}. Fails with error 1772. */
  public static GtidSet parse(String text) {
    Map<Source, List<Interval>> parsed = new TreeMap<>();
    for (String group : text.split(",", -1)) {
      if (!group.isBlank() && !parseGroup(group.split(":", -1), parsed)) {
        throw ReplicationError.MALFORMED_GTID_SET.with(
            text.substring(0, Math.min(text.length(), MAX_QUOTED_LENGTH)));
      }
    }
    return normalize(parsed);
  }

  private static boolean parseGroup(String[] parts, Map<Source, List<Interval>> parsed) {
    if (!UUID_TEXT.matcher(parts[0].strip()).matches()) {
      return false;
    }
    Source source = new Source(UUID.fromString(parts[0].strip()));
    for (int i = 1; i < parts.length; i++) {
      String part = parts[i].strip();
      Matcher range = INTERVAL.matcher(part);
      if (TAG.matcher(part).matches()) {
        source = new Source(source.uuid(), part.toLowerCase(Locale.ROOT));
      } else if (range.matches()) {
        long first = Long.parseUnsignedLong(range.group(1));
        long last = range.group(2) == null ? first : Long.parseUnsignedLong(range.group(2));
        if (first < 1 || first > MAX_NUMBER || last < 0 || last > MAX_NUMBER) {
          return false;
        }
        parsed.computeIfAbsent(source, _ -> new ArrayList<>()).add(new Interval(first, last));
      } else {
        return false;
      }
    }
    return true;
  }

  /** Decodes the form of COM_BINLOG_DUMP_GTID and Previous_gtids. Fails with error 1773. */
  public static GtidSet decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded).order(ByteOrder.LITTLE_ENDIAN);
    Map<Source, List<Interval>> decoded = new TreeMap<>();
    try {
      long header = in.getLong();
      boolean tagged = header >>> 56 != 0;
      if (tagged && header >>> 56 != 1) {
        throw ReplicationError.MALFORMED_GTID_SET_ENCODING.with();
      }
      for (long sources = tagged ? header << 8 >>> 16 : header; sources > 0; sources--) {
        UUID uuid = new UUID(Long.reverseBytes(in.getLong()), Long.reverseBytes(in.getLong()));
        Source source = new Source(uuid, tagged ? decodeTag(in) : "");
        List<Interval> list = decoded.computeIfAbsent(source, _ -> new ArrayList<>());
        for (long count = in.getLong(); count != 0; count--) {
          long first = in.getLong();
          long end = in.getLong();
          if (first < 1 || end <= first) {
            throw ReplicationError.MALFORMED_GTID_SET_ENCODING.with();
          }
          list.add(new Interval(first, end - 1));
        }
      }
    } catch (BufferUnderflowException e) {
      throw ReplicationError.MALFORMED_GTID_SET_ENCODING.with();
    }
    if (in.hasRemaining()) {
      throw ReplicationError.MALFORMED_GTID_SET_ENCODING.with();
    }
    return normalize(decoded);
  }

  /** The length is a variable-length integer, which is twice its value for so small a number. */
  private static String decodeTag(ByteBuffer in) {
    byte[] bytes = new byte[Byte.toUnsignedInt(in.get()) >> 1];
    in.get(bytes);
    String tag = new String(bytes, StandardCharsets.US_ASCII);
    if (!tag.isEmpty() && !TAG.matcher(tag).matches()) {
      throw ReplicationError.MALFORMED_GTID_SET_ENCODING.with();
    }
    return tag.toLowerCase(Locale.ROOT);
  }

  /** The binary form. Without tags, it is the one that servers before MySQL 8.3 read too. */
  public byte[] encode() {
    boolean tagged = intervals.keySet().stream().anyMatch(source -> !source.tag().isEmpty());
    int size = Long.BYTES;
    for (var entry : intervals.entrySet()) {
      size += 24 + (tagged ? 1 + entry.getKey().tag().length() : 0) + 16 * entry.getValue().size();
    }
    ByteBuffer out = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    out.putLong(tagged ? TAGGED_FORMAT | (long) intervals.size() << 8 : intervals.size());
    intervals.forEach((source, list) -> {
      out.putLong(Long.reverseBytes(source.uuid().getMostSignificantBits()));
      out.putLong(Long.reverseBytes(source.uuid().getLeastSignificantBits()));
      if (tagged) {
        out.put((byte) (source.tag().length() << 1));
        out.put(source.tag().getBytes(StandardCharsets.US_ASCII));
      }
      out.putLong(list.size());
      list.forEach(interval -> out.putLong(interval.first()).putLong(interval.last() + 1));
    });
    return out.array();
  }

  /** The intervals of each source that has any, in the order of the text form. */
  public SortedMap<Source, List<Interval>> intervals() {
    return intervals;
  }

  public boolean isEmpty() {
    return intervals.isEmpty();
  }

  public boolean contains(Source source, long number) {
    return nextMissing(source, number) != number;
  }

  /** The lowest number from that one on that the set lacks. */
  public long nextMissing(Source source, long number) {
    List<Interval> list = intervals.getOrDefault(source, List.of());
    int found =
        Collections.binarySearch(
            list, new Interval(number, number), Comparator.comparingLong(Interval::first));
    int before = found >= 0 ? found : -found - 2;
    return before < 0 ? number : Math.max(number, list.get(before).last() + 1);
  }

  public boolean containsAll(GtidSet other) {
    return other.minus(this).isEmpty();
  }

  /** This set with one more transaction. */
  public GtidSet plus(Source source, long number) {
    return plus(of(source, number, number));
  }

  public GtidSet plus(GtidSet other) {
    SortedMap<Source, List<Interval>> union = new TreeMap<>(intervals);
    other.intervals.forEach((source, added) -> {
      List<Interval> both = new ArrayList<>(union.getOrDefault(source, List.of()));
      both.addAll(added);
      union.put(source, merge(both));
    });
    return new GtidSet(union);
  }

  public GtidSet minus(GtidSet other) {
    Map<Source, List<Interval>> difference = new TreeMap<>();
    intervals.forEach((source, list) ->
        difference.put(source, subtract(list, other.intervals.getOrDefault(source, List.of()))));
    return normalize(difference);
  }

  /** May return empty intervals, which {@link #normalize} drops. */
  private static List<Interval> subtract(List<Interval> kept, List<Interval> removed) {
    List<Interval> rest = new ArrayList<>();
    int next = 0;
    for (Interval interval : kept) {
      long first = interval.first();
      for (; next < removed.size() && removed.get(next).first() <= interval.last(); next++) {
        Interval hole = removed.get(next);
        rest.add(new Interval(first, hole.first() - 1));
        first = Math.max(first, hole.last() + 1);
        if (hole.last() > interval.last()) {
          break;
        }
      }
      rest.add(new Interval(first, interval.last()));
    }
    return rest;
  }

  private static GtidSet normalize(Map<Source, List<Interval>> unordered) {
    SortedMap<Source, List<Interval>> normalized = new TreeMap<>();
    unordered.forEach((source, list) -> normalized.put(source, merge(list)));
    normalized.values().removeIf(List::isEmpty);
    return new GtidSet(normalized);
  }

  private static List<Interval> merge(List<Interval> unordered) {
    List<Interval> sorted = new ArrayList<>(unordered);
    sorted.removeIf(interval -> interval.last() < interval.first());
    sorted.sort(Comparator.comparingLong(Interval::first));
    List<Interval> merged = new ArrayList<>();
    for (Interval interval : sorted) {
      if (!merged.isEmpty() && interval.first() <= merged.getLast().last() + 1) {
        Interval previous = merged.removeLast();
        merged.add(new Interval(previous.first(), Math.max(previous.last(), interval.last())));
      } else {
        merged.add(interval);
      }
    }
    return List.copyOf(merged);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GtidSet set && intervals.equals(set.intervals);
  }

  @Override
  public int hashCode() {
    return intervals.hashCode();
  }

  /** The text as MySQL prints it, with a comma and a line break between UUIDs. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    UUID previous = null;
    for (var entry : intervals.entrySet()) {
      Source source = entry.getKey();
      if (source.uuid().equals(previous)) {
        text.append(':').append(source.tag());
      } else {
        text.append(previous == null ? "" : ",\n").append(source);
      }
      entry.getValue().forEach(interval -> text.append(':').append(interval));
      previous = source.uuid();
    }
    return text.toString();
  }
}
