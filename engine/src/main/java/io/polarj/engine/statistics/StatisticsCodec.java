package io.polarj.engine.statistics;

import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.error.EngineException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The values of the dictionary's statistics rows, big-endian. A list is a u32 count and its items.
 *
 * <pre>
 * summary  u64 definition version, u64 Unix milliseconds, u64 rows, list of u64 distinct values,
 *          list of {u64 index id, u64 bytes, list of u64 distinct keys}
 * sample   u64 definition version, list of {u32 length, value of a clustered record}
 * </pre>
 */
final class StatisticsCodec {
  private StatisticsCodec() {}

  static byte[] encodeSummary(TableStatistics statistics) {
    int size = 3 * Long.BYTES + size(statistics.distinctValues()) + Integer.BYTES;
    for (TableStatistics.Index index : statistics.indexes().values()) {
      size += 2 * Long.BYTES + size(index.distinctKeys());
    }
    ByteBuffer out = ByteBuffer.allocate(size);
    out.putLong(statistics.definitionVersion());
    out.putLong(statistics.sampledMillis()).putLong(statistics.rows());
    put(out, statistics.distinctValues());
    out.putInt(statistics.indexes().size());
    statistics
        .indexes()
        .forEach((id, index) -> put(out.putLong(id).putLong(index.bytes()), index.distinctKeys()));
    return out.array();
  }

  static TableStatistics decodeSummary(byte[] value) {
    try {
      ByteBuffer in = ByteBuffer.wrap(value);
      long version = in.getLong();
      long millis = in.getLong();
      long rows = in.getLong();
      List<Long> distinctValues = numbers(in);
      Map<Long, TableStatistics.Index> indexes = new HashMap<>();
      for (int left = count(in); left > 0; left--) {
        indexes.put(in.getLong(), new TableStatistics.Index(in.getLong(), numbers(in)));
      }
      return new TableStatistics(version, millis, rows, indexes, distinctValues);
    } catch (BufferUnderflowException e) {
      throw truncated();
    }
  }

  static byte[] encodeSample(long definitionVersion, List<byte[]> rows) {
    int size = rows.stream().mapToInt(row -> Integer.BYTES + row.length).sum();
    ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Integer.BYTES + size);
    out.putLong(definitionVersion).putInt(rows.size());
    rows.forEach(row -> out.putInt(row.length).put(row));
    return out.array();
  }

  /** Returns no rows if the sample belongs to another version of the definition. */
  static List<byte[]> decodeSample(byte[] value, long definitionVersion) {
    try {
      ByteBuffer in = ByteBuffer.wrap(value);
      List<byte[]> rows = new ArrayList<>();
      for (int left = in.getLong() == definitionVersion ? count(in) : 0; left > 0; left--) {
        byte[] row = new byte[count(in)];
        in.get(row);
        rows.add(row);
      }
      return rows;
    } catch (BufferUnderflowException e) {
      throw truncated();
    }
  }

  private static int size(List<Long> numbers) {
    return Integer.BYTES + numbers.size() * Long.BYTES;
  }

  private static void put(ByteBuffer out, List<Long> numbers) {
    out.putInt(numbers.size());
    numbers.forEach(out::putLong);
  }

  private static List<Long> numbers(ByteBuffer in) {
    List<Long> numbers = new ArrayList<>();
    for (int left = count(in); left > 0; left--) {
      numbers.add(in.getLong());
    }
    return numbers;
  }

  private static int count(ByteBuffer in) {
    int count = in.getInt();
    if (count < 0 || count > in.remaining()) {
      throw truncated();
    }
    return count;
  }

  private static EngineException truncated() {
    return new EngineException.Corruption("dictionary: truncated table statistics");
  }
}
