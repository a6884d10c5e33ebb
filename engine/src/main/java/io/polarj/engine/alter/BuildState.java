package io.polarj.engine.alter;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.ReadView;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The stored progress of an {@link OnlineBuild}. The encoding is a version byte and the fields in
 * order.
 *
 * @param views the snapshot of the trees and runs. A second one means that a catch-up to it has
 *     begun, and must be repeated.
 * @param rows for each target, the rows that the trees and runs have in the first snapshot
 * @param runFile the tablespace of the runs, or 0 once all are merged
 * @param stages the finished parts of the scan
 * @param mergedTrees the number of complete trees
 * @param mergedKey the next tree has its records up to this key; null if it has none
 * @param mergedRecords about how many those are, for the progress report
 */
@NullMarked
public record BuildState(
    List<ReadView> views,
    List<Long> rows,
    int runFile,
    List<Stage> stages,
    int mergedTrees,
    byte @Nullable [] mergedKey,
    long mergedRecords) {
  private static final int VERSION = 1;

  /**
   * @param lastKey the highest source key of the stage; null for the last stage
   * @param runRoots the root page of each tree's run
   */
  record Stage(byte @Nullable [] lastKey, List<Integer> runRoots) {}

  public byte[] encode() {
    MessageWriter out = new MessageWriter();
    out.putByte(VERSION).putInt(views.size());
    for (ReadView view : views) {
      out.putLong(view.lsn()).putLong(view.nextId()).putInt(view.activeIds().length);
      LongStream.of(view.activeIds()).forEach(out::putLong);
    }
    out.putInt(rows.size());
    rows.forEach(out::putLong);
    out.putInt(runFile).putInt(stages.size());
    for (Stage stage : stages) {
      putKey(out, stage.lastKey);
      out.putInt(stage.runRoots.size());
      stage.runRoots.forEach(out::putInt);
    }
    putKey(out.putInt(mergedTrees), mergedKey);
    return out.putLong(mergedRecords).toByteArray();
  }

  private static void putKey(MessageWriter out, byte @Nullable [] key) {
    out.putBoolean(key != null);
    if (key != null) {
      out.putBytes(key);
    }
  }

  public static BuildState decode(byte[] bytes) {
    MessageReader in = new MessageReader(bytes, 0, bytes.length);
    try {
      if (in.getByte() != VERSION) {
        throw new MalformedMessageException("unknown version");
      }
      return new BuildState(
          Stream.generate(() -> view(in)).limit(in.getCount(Long.BYTES)).toList(),
          Stream.generate(in::getLong).limit(in.getCount(Long.BYTES)).toList(),
          in.getInt(),
          Stream.generate(() -> stage(in)).limit(in.getCount(Integer.BYTES)).toList(),
          in.getInt(),
          key(in),
          in.getLong());
    } catch (MalformedMessageException e) {
      throw new EngineException.Corruption("the checkpoint of a build: " + e.getMessage());
    }
  }

  private static ReadView view(MessageReader in) {
    return new ReadView(
        in.getLong(),
        in.getLong(),
        LongStream.generate(in::getLong).limit(in.getCount(Long.BYTES)).toArray());
  }

  private static Stage stage(MessageReader in) {
    return new Stage(
        key(in), Stream.generate(in::getInt).limit(in.getCount(Integer.BYTES)).toList());
  }

  private static byte @Nullable [] key(MessageReader in) {
    return in.getBoolean() ? in.getBytes() : null;
  }
}
