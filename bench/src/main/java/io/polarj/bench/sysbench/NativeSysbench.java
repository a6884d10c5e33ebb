package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.Workload;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;

/** The C sysbench, which runs a test without TLS until it is closed. Not thread-safe. */
@NullMarked
public final class NativeSysbench implements AutoCloseable {
  private static final long SILENCE_SECONDS = 60;
  private static final Pattern REPORT =
      Pattern.compile("\\[ \\d+s ] .* tps: ([\\d.]+) .* lat \\(ms,99%\\): ([\\d.]+) .*");

  /** The report of one second. */
  public record Second(double transactions, double p99Millis) {}

  private final Process process;

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<String>> output = new LinkedBlockingQueue<>();

  /** Whether the C sysbench has this test. */
  public static boolean runs(Workload workload) {
    return workload instanceof SysbenchWorkload sysbench && !sysbench.dataset().spread();
  }

  public NativeSysbench(Workload workload, Endpoint endpoint, int threads)
      throws IOException, SQLException {
    ProcessBuilder builder =
        new ProcessBuilder(command((SysbenchWorkload) workload, endpoint, threads));
    try {
      process = builder.redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new IOException("cannot start sysbench. On Debian: apt-get install sysbench", e);
    }
    Thread.ofPlatform().daemon().name("sysbench-output").start(this::readOutput);
  }

  private static List<String> command(SysbenchWorkload workload, Endpoint endpoint, int threads)
      throws SQLException {
    Configuration url = Configuration.parse(endpoint.url());
    HostAddress address = url.addresses().getFirst();
    Tables tables = workload.dataset();
    return List.of(
        "sysbench",
        workload.name(),
        "--db-driver=mysql",
        "--db-ps-mode=" + (endpoint.prepared() ? "auto" : "disable"),
        // For the name localhost, the client library would use the default Unix socket.
        "--mysql-host=" + (address.host.equals("localhost") ? "127.0.0.1" : address.host),
        "--mysql-port=" + address.port,
        "--mysql-db=" + url.database(),
        "--mysql-user=" + Objects.requireNonNullElse(url.user(), endpoint.user()),
        "--mysql-password=" + Objects.requireNonNullElse(url.password(), endpoint.password()),
        "--mysql-ssl=off",
        "--tables=" + tables.count(),
        "--table-size=" + tables.rows(),
        "--range-size=" + workload.rangeSize(),
        "--rand-type=" + tables.distribution().name().toLowerCase(Locale.ROOT),
        "--threads=" + threads,
        "--percentile=99",
        "--report-interval=1",
        "--time=0",
        "run");
  }

  private void readOutput() {
    try {
      process.inputReader().lines().map(Optional::of).forEach(output::add);
    } finally {
      output.add(Optional.empty());
    }
  }

  public long pid() {
    return process.pid();
  }

  public boolean hasOutput() {
    return !output.isEmpty();
  }

  /** Waits for the next report. */
  public Second next() throws IOException, InterruptedException {
    List<String> errors = new ArrayList<>();
    while (true) {
      Optional<String> line = output.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
      if (line == null) {
        throw new IOException("sysbench has reported nothing for " + SILENCE_SECONDS + " s");
      }
      if (line.isEmpty()) {
        throw new IOException(
            "sysbench has ended: " + errors.stream().findFirst().orElse("killed"));
      }
      Matcher report = REPORT.matcher(line.get());
      if (report.matches()) {
        return new Second(Double.parseDouble(report.group(1)), Double.parseDouble(report.group(2)));
      }
      if (line.get().startsWith("FATAL") || line.get().startsWith("invalid")) {
        errors.add(line.get());
      }
    }
  }

  /** Unlike the process, its handle leaves the output open for the thread that reads it. */
  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().orTimeout(SILENCE_SECONDS, TimeUnit.SECONDS).join();
  }
}
