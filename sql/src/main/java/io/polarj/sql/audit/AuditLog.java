package io.polarj.sql.audit;

import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The records of a node that wait for its {@link AuditWriter}, and the policy for a disk that fails
 * or falls behind. Sessions only append to memory. Thread-safe.
 *
 * <p>Every record is written or counted as lost, unless the process ends first. Under {@link
 * OnFailure#REFUSE}, a record that was reserved is never lost. Reservations stop at half of the
 * buffer, so it exceeds its size only by the records of running statements.
 */
@NullMarked
public final class AuditLog {
  static final int BUFFER_BYTES = 16 << 20;

  /** A disk that makes no progress for this long has failed. */
  static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_MILLIS = 100;
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  /** The values of {@code audit.failure}. */
  public enum OnFailure {
    DROP,
    REFUSE
  }

  private record Timestamp(long millis, String text, JsonLine.Members withNode) {}

  private final String node;
  private final Set<AuditClass> classes = EnumSet.noneOf(AuditClass.class);
  private final OnFailure onFailure;
  private final Clock clock;
  private volatile @Nullable Timestamp latest;

  private List<byte[]> queue = new ArrayList<>();

  /** Includes the lines that the writer has taken but not yet written. */
  private long pendingBytes;

  private volatile boolean congested;

  private long progressNanos;
  private boolean writeFailed;
  private long written;
  private long lost;
  private long refused;
  private @Nullable Gap gap;

  /** The start of a gap that has no record yet, with the totals before it. */
  private record Gap(String since, long lostBefore, long refusedBefore) {}

  public AuditLog(String node, Set<AuditClass> classes, OnFailure onFailure, Clock clock) {
    this.node = node;
    this.classes.addAll(classes);
    this.onFailure = onFailure;
    this.clock = clock;
  }

  public static AuditLog off() {
    return new AuditLog("", Set.of(), OnFailure.DROP, SystemClock.INSTANCE);
  }

  public boolean enabled() {
    return !classes.isEmpty();
  }

  public boolean records(AuditClass type) {
    return classes.contains(type);
  }

  /** Whether sessions must {@link #reserve} the records of this class. */
  public boolean guarantees(AuditClass type) {
    return onFailure == OnFailure.REFUSE && records(type);
  }

  /** Begins a record. */
  public JsonLine line(String event) {
    return new JsonLine().put(now().withNode()).put("event", event);
  }

  JsonLine startLine() {
    return line("start")
        .put("classes", classes.stream().map(AuditClass::label).collect(Collectors.joining(",")));
  }

  /** Formats each millisecond once, because formatting costs as much as the rest of a record. */
  private Timestamp now() {
    long millis = clock.wallMillis();
    Timestamp time = latest;
    if (time == null || time.millis() != millis) {
      String text = TIME.format(Instant.ofEpochMilli(millis));
      time =
          new Timestamp(
              millis, text, new JsonLine.Members(line -> line.put("time", text).put("node", node)));
      latest = time;
    }
    return time;
  }

  /** Waits for a slow disk. Returns false if the log cannot guarantee another record. */
  public synchronized boolean reserve() {
    long start = clock.nanoTime();
    try {
      for (long now = start; !failing(now) && now - start <= STALL_NANOS; now = clock.nanoTime()) {
        if (pendingBytes < BUFFER_BYTES / 2) {
          return true;
        }
        wait(POLL_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /** Refusals get no records, since clients that retry would fill the buffer with them. */
  public synchronized void countRefusal() {
    openGap();
    refused++;
  }

  /** Whether records should leave out their texts, so that the buffer holds more of them. */
  public boolean congested() {
    return congested;
  }

  private void addPending(long bytes) {
    pendingBytes += bytes;
    congested = pendingBytes > BUFFER_BYTES / 2;
  }

  /** Never waits for the disk. A record of any size is accepted unless the log is congested. */
  public void append(JsonLine record, boolean reserved) {
    byte[] line = record.toBytes();
    synchronized (this) {
      if (!reserved && pendingBytes + Math.min(line.length, BUFFER_BYTES / 2) > BUFFER_BYTES) {
        openGap();
        lost++;
        return;
      }
      if (pendingBytes == 0) {
        progressNanos = clock.nanoTime();
      }
      queue.add(line);
      addPending(line.length);
    }
  }

  private void openGap() {
    if (gap == null) {
      gap = new Gap(now().text(), lost, refused);
    }
  }

  /** The time as records show it. */
  String time() {
    return now().text();
  }

  /** Reports that the lines written since that time may not have reached the disk. */
  void syncFailed(String since, long lines) {
    append(
        line("gap").put("since", since).put("lost", 0).put("refused", 0).put("unsynced", lines),
        true);
  }

  /** Removes the waiting lines. They end with the record of a gap, if there was one. */
  synchronized List<byte[]> take() {
    if (gap != null) {
      append(
          line("gap")
              .put("since", gap.since())
              .put("lost", lost - gap.lostBefore())
              .put("refused", refused - gap.refusedBefore()),
          true);
      gap = null;
    }
    List<byte[]> lines = queue;
    queue = new ArrayList<>();
    return lines;
  }

  synchronized void written(int lines, int bytes) {
    written += lines;
    addPending(-bytes);
    progressNanos = clock.nanoTime();
    notifyAll();
  }

  /** Returns whether that is a change. */
  synchronized boolean writeFailed(boolean failed) {
    boolean changed = failed != writeFailed;
    writeFailed = failed;
    return changed;
  }

  public synchronized boolean failing() {
    return failing(clock.nanoTime());
  }

  private boolean failing(long nowNanos) {
    return writeFailed || (pendingBytes > 0 && nowNanos - progressNanos > STALL_NANOS);
  }

  synchronized long pendingBytes() {
    return pendingBytes;
  }

  /** The values of SHOW GLOBAL STATUS. */
  public synchronized Map<String, Long> status() {
    return Map.of(
        "Polarj_audit_records", written,
        "Polarj_audit_lost_records", lost,
        "Polarj_audit_refusals", refused,
        "Polarj_audit_pending_bytes", pendingBytes,
        "Polarj_audit_failing", failing() ? 1L : 0L);
  }
}
