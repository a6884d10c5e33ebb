package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The delay of {@code polarj bench round-trips}. A slow machine only lengthens it. */
@Tag("system")
@NullMarked
final class RoundTripsTest {
  /** Each refused connection from the first host to the second takes one round trip. */
  private static final String TEN_ROUND_TRIPS =
      """
      cd "$(dirname "$0")"
      set -- $POLARJ_HOSTS
      start=$(date +%s%N)
      for _ in $(seq 10); do
        LC_ALL=C ip netns exec "${1%=*}" bash -c ": </dev/tcp/${2#*=}/9" 2>errors
      done
      echo $(($(date +%s%N) - start)) >nanos
      """;

  @Test
  void packetsBetweenHostsArriveAndAreDelayed(@TempDir Path directory) throws IOException {
    Path script = Files.writeString(directory.resolve("trips.sh"), TEN_ROUND_TRIPS);

    Tool run =
        Tool.run("bench", "round-trips", "--rtt=50", "--in=" + directory, "--exec=sh " + script);

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(directory.resolve("errors")).content().contains("Connection refused");
    long nanos = Long.parseLong(Files.readString(directory.resolve("nanos")).strip());
    assertThat(Duration.ofNanos(nanos)).isGreaterThan(Duration.ofMillis(500));
  }
}
