package io.polarj.bench.vectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.polarj.bench.TestServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@NullMarked
class VectorsCommandTest {
  private static final int DIMENSIONS = 8;

  private final StringWriter output = new StringWriter();
  private final Path directory;

  VectorsCommandTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private static byte[] vectors(int count) {
    Random random = new Random(1);
    ByteBuffer file =
        ByteBuffer.allocate(count * 4 * (1 + DIMENSIONS)).order(ByteOrder.LITTLE_ENDIAN);
    while (file.hasRemaining()) {
      file.putInt(DIMENSIONS);
      random.doubles(DIMENSIONS, -1, 1).forEach(each -> file.putFloat((float) each));
    }
    return file.array();
  }

  private int run(byte[] vectors, String url) throws IOException {
    PrintWriter out = new PrintWriter(output);
    String file = Files.write(directory.resolve("v.fvecs"), vectors).toString();
    return new CommandLine(new VectorsCommand())
        .setOut(out)
        .setErr(out)
        .execute(file, "--url=" + url, "--rows=1200", "--queries=20", "--warmup=0", "--time=0");
  }

  @Test
  void reportsRecallAndDropsItsTable(@TempDir Path data) throws Exception {
    try (TestServer server = new TestServer(data)) {
      assertThat(run(vectors(1400), server.endpoint("v").url())).as("%s", output).isZero();
      assertThat(server.endpoint("v").existing(List.of(SqlDialect.TABLE))).isEmpty();
    }
    assertThat(output.toString())
        .contains("1,200 rows of 8 dimensions")
        .containsPattern("PolarJ +\\d+ +(0\\.99\\d|1\\.000) ")
        .containsPattern("PolarJ +[\\d,]+ \\(1\\.00x\\) +[\\d,]+ \\(1\\.00x\\)");
  }

  @Test
  void refusesADamagedOrShortFileBeforeItConnects() throws IOException {
    byte[] valid = vectors(3);
    for (int length : new int[] {valid.length - 1, valid.length + 2, valid.length + 4}) {
      assertThat(run(Arrays.copyOf(valid, length), "unused")).isEqualTo(1);
    }
    assertThat(run(valid, "unused")).isEqualTo(2);
    assertThat(output.toString()).contains("see vector 3", "see vector 4", "needs 1340 vectors");
  }

  @Test
  void theRateAtARecallIsInterpolatedAndNeverExtrapolated() {
    Contender.Result result =
        new Contender.Result(
            0, 0, 0, List.of(new Contender.Point(1, 0.9, 400), new Contender.Point(2, 0.98, 100)));
    assertThat(result.rateAt(0.94).orElseThrow()).isCloseTo(200, within(1e-6));
    assertThat(result.rateAt(0.5)).hasValue(400);
    assertThat(result.rateAt(0.99)).isEmpty();
  }
}
