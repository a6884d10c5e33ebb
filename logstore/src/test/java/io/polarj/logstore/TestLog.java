package io.polarj.logstore;

import io.polarj.logstore.protocol.Batch;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Layout;
import io.polarj.logstore.protocol.Member;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import java.util.List;
import java.util.stream.LongStream;

/** Members and batches for tests. */
public final class TestLog {
  public static final long FIRST_LSN = 32;

  private TestLog() {}

  public static Member member(long id) {
    return new Member(id, "zone" + id % 3, new Address("host" + id, 1));
  }

  /** Log nodes 1 to 6, and page servers 11 to 13. */
  public static Layout layout() {
    return layout(LongStream.rangeClosed(1, 6).mapToObj(TestLog::member).toList());
  }

  public static Layout layout(List<Member> logNodes) {
    return new Layout(logNodes, List.of(member(11), member(12), member(13)), List.of());
  }

  public static Grant firstGrant() {
    return Grant.initial(FIRST_LSN, layout()).forNewWriter();
  }

  /** A batch whose content depends on its epoch and LSN. */
  public static Batch batch(long epoch, long startLsn, int bytes) {
    byte[] redo = new byte[bytes];
    RandomStream random = new RandomStream(epoch << 40 ^ startLsn);
    for (int i = 0; i < bytes; i++) {
      redo[i] = (byte) random.nextLong();
    }
    return new Batch(epoch, startLsn, startLsn + bytes, redo);
  }
}
