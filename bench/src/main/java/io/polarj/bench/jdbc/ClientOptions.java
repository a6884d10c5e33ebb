package io.polarj.bench.jdbc;

import io.polarj.testbed.support.Arguments;
import picocli.CommandLine.Option;

/** The command-line options that every JDBC benchmark has. */
public final class ClientOptions {
  private enum PreparedMode {
    AUTO,
    DISABLE
  }

  @Option(
      names = "--user",
      defaultValue = "root",
      paramLabel = "USER",
      description = "User name (default: root).")
  private String user;

  @Option(
      names = "--password",
      defaultValue = "",
      paramLabel = "PASSWORD",
      description = "Password (default: none).")
  private String password;

  @Option(
      names = "--ps-mode",
      paramLabel = "MODE",
      defaultValue = "auto",
      description = "auto: prepare statements on the server; disable: send text (default: auto).")
  private String preparedMode;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of the random values (default: new for each run).")
  private long seed = System.nanoTime();

  public Endpoint endpoint(String url, Arguments arguments) {
    PreparedMode mode = arguments.choice(PreparedMode.class, preparedMode, "--ps-mode");
    return new Endpoint(url, user, password, mode == PreparedMode.AUTO);
  }

  public long seed() {
    return seed;
  }
}
