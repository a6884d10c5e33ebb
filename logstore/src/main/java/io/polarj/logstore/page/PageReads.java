package io.polarj.logstore.page;

import io.polarj.logstore.protocol.LogProbe;
import io.polarj.logstore.protocol.PageMessage.GetPage;
import io.polarj.logstore.protocol.PageMessage.Outcome;
import io.polarj.logstore.protocol.PageMessage.PageReply;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Predicate;

/** Serves page reads. A read that is ahead of the applied LSN waits for one to two ticks. */
final class PageReads {
  private record Waiting(Link reader, GetPage request, long tick) {}

  private final EventLoop loop;
  private final PendingChanges pending;
  private final PageBuilder builder;
  private final int maxReads;
  private final Queue<Waiting> waiting =
      new PriorityQueue<>(Comparator.comparingLong((Waiting read) -> read.request.notBeforeLsn()));
  private int building;
  private long ticks;

  PageReads(EventLoop loop, PendingChanges pending, PageBuilder builder, PageSettings settings) {
    this.loop = loop;
    this.pending = pending;
    this.builder = builder;
    this.maxReads = settings.maxReads();
  }

  static void refuse(Link reader, GetPage request) {
    reader.send(new PageReply(request.requestId(), Outcome.UNAVAILABLE, new byte[0]));
  }

  void onRead(Link reader, GetPage request) {
    if (waiting.size() + building >= maxReads) {
      refuse(reader, request);
    } else if (request.notBeforeLsn() > pending.appliedLsn()) {
      loop.reached(LogProbe.PAGE_READ_WAITED);
      waiting.add(new Waiting(reader, request, ticks));
    } else {
      serve(reader, request);
    }
  }

  /** Serves the reads that the applied LSN has reached. */
  void wake() {
    while (!waiting.isEmpty() && waiting.element().request.notBeforeLsn() <= pending.appliedLsn()) {
      Waiting read = waiting.remove();
      serve(read.reader, read.request);
    }
  }

  void tick() {
    Predicate<Waiting> expired = read -> read.tick < ticks;
    waiting.stream().filter(expired).forEach(read -> refuse(read.reader, read.request));
    waiting.removeIf(expired);
    ticks++;
  }

  private void serve(Link reader, GetPage request) {
    building++;
    builder.build(
        request.pageId(),
        request.atLsn(),
        version -> {
          building--;
          reader.send(new PageReply(request.requestId(), version.outcome(), version.page()));
        });
  }
}
