package io.polarj.polarctrl.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.polarj.polarctrl.protocol.CreateVolume;
import io.polarj.polarctrl.protocol.GrowVolume;
import io.polarj.polarctrl.protocol.Refusal;
import io.polarj.storage.protocol.DiskState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every request that finds no ChunkServer for a replica names the true condition of each. */
@NullMarked
final class RefusalCauseTest {
  private static final long CHUNK = FakeChunkServers.CHUNK_BYTES;

  private final MoveBench bench = new MoveBench(4);

  @ParameterizedTest
  @CsvSource({
    "true, FULL, is full",
    "true, FAILED, has a failed disk",
    "true, RECOVERING, is still starting",
    "false, HEALTHY, is down"
  })
  void namesTheCondition(boolean up, DiskState disk, String condition) {
    long volume = bench.volume("db", 1);
    String chunk = volume + ".0";
    List<Integer> voters = bench.voters(volume, 0);
    int source = voters.getFirst();
    int spare =
        IntStream.rangeClosed(1, 4).filter(n -> !voters.contains(n)).findAny().orElseThrow();
    bench.servers.node(spare).up = up;
    bench.servers.node(spare).disk = disk;
    bench.runSeconds(5);

    List<String> messages = new ArrayList<>();
    for (int target : List.of(0, spare)) {
      messages.add(
          String.valueOf(catchThrowable(() -> bench.plane.operator().move(chunk, source, target))));
    }
    bench.plane.operator().decommission(source);
    bench.runSeconds(5);
    messages.add(bench.plane.operator().cluster().message());
    bench.ask(new CreateVolume(bench.nextRequest(), "other", CHUNK, CHUNK, 3));
    messages.add(((Refusal) bench.onlyReply()).message());
    bench.ask(new GrowVolume(bench.nextRequest(), "db", 2 * CHUNK));
    messages.add(((Refusal) bench.onlyReply()).message());

    assertThat(messages)
        .allSatisfy(message ->
            assertThat(message)
                .contains("ChunkServer " + spare + " " + condition)
                .doesNotContainPattern(up ? "\\b(live|up|down)\\b" : "full"));
  }
}
