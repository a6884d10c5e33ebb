package io.polarj.bench.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** An index in the memory of a Python process, without SQL, a network or transactions. */
@NullMarked
record Hnswlib(String python) implements Contender {
  static final List<Integer> EFFORTS = List.of(10, 20, 40, 80, 160, 320);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration MAX_BUILD_TIME = Duration.ofHours(6);

  private record Sweep(int effort, List<List<Integer>> answers, double rate) {}

  private record Output(double build, long size, double inserts, List<Sweep> points) {}

  @Override
  public String name() {
    return "hnswlib";
  }

  @Override
  public Result measure(VectorSet vectors, Duration warmUp, Duration time)
      throws IOException, InterruptedException {
    Path input = Files.createTempFile("vectors", ".bin");
    Path answer = Files.createTempFile("vectors", ".json");
    try {
      write(vectors, input);
      run(
          new ProcessBuilder(python, "-c", script(), job(vectors, time))
              .redirectInput(input.toFile())
              .redirectOutput(answer.toFile())
              .redirectError(ProcessBuilder.Redirect.INHERIT),
          MAX_BUILD_TIME.plus(time.multipliedBy(EFFORTS.size())));
      Output output = JSON.readValue(answer.toFile(), Output.class);
      return new Result(
          output.build(),
          output.size(),
          output.inserts(),
          output.points().stream()
              .map(each -> new Point(each.effort(), vectors.recall(each.answers()), each.rate()))
              .toList());
    } finally {
      Files.delete(input);
      Files.delete(answer);
    }
  }

  private static void write(VectorSet vectors, Path file) throws IOException {
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      for (List<byte[]> part : List.of(vectors.queries(), vectors.rows(), vectors.inserted())) {
        for (byte[] vector : part) {
          out.write(vector);
        }
      }
    }
  }

  private static String script() throws IOException {
    try (InputStream in = Hnswlib.class.getResourceAsStream("measure_hnswlib.py")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
    }
  }

  private static String job(VectorSet vectors, Duration time) throws IOException {
    return JSON.writeValueAsString(
        Map.of(
            "dimensions", vectors.dimensions(),
            "queries", vectors.queries().size(),
            "rows", vectors.rows().size(),
            "top", VectorSet.TOP,
            "efforts", EFFORTS,
            "seconds", time.toSeconds()));
  }

  private void run(ProcessBuilder builder, Duration limit)
      throws IOException, InterruptedException {
    Process process = builder.start();
    try {
      if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("hnswlib has not finished in " + limit.toHours() + " hours");
      }
      if (process.exitValue() != 0) {
        throw new IOException(python + " has failed; it needs the packages hnswlib and numpy");
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
