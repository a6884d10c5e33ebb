package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.jdbc.DuckDb;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The command-line arguments that name the servers of a comparison. */
@NullMarked
final class TargetOptions {
  private static final int DEFAULT_UPDATE_RATE = 200;
  private static final String DOWNLOAD_DRIVER =
      "Download it with 'mvn dependency:copy -Dartifact="
          + DuckDb.ARTIFACT
          + " -DoutputDirectory=.', and pass the jar as --duckdb-driver.";

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME=URL",
      description =
          "A server, for example polarj=jdbc:mariadb://127.0.0.1:3406/bench, or for tpch, tpcds and events"
              + " duckdb=jdbc:duckdb:FILE. Ratios are relative to the first one.")
  private List<String> servers = new ArrayList<>();

  @Option(
      names = "--duckdb-driver",
      paramLabel = "JAR",
      description = "DuckDB's JDBC driver, which PolarJ does not include.")
  private @Nullable Path duckDbDriver;

  @Option(
      names = "--writer",
      paramLabel = "NAME=URL",
      description =
          "While tpch runs on the server NAME, update random rows of lineitem through URL, which is"
              + " that server or its primary.")
  private List<String> writers = new ArrayList<>();

  @Option(
      names = "--update-rate",
      paramLabel = "N",
      description = "Updates per second of each --writer (default: " + DEFAULT_UPDATE_RATE + ").")
  private @Nullable Integer updateRate;

  List<Target> targets(ClientOptions client, Arguments arguments) {
    Map<String, String> urls = byName(servers, "server", arguments);
    Map<String, String> writerUrls = byName(writers, "writer", arguments);
    writerUrls.forEach((name, url) -> {
      arguments.check(urls.containsKey(name), "--writer: no server is named '" + name + "'");
      arguments.check(
          !isDuckDb(url) && !isDuckDb(urls.getOrDefault(name, "")),
          "--writer needs a MySQL-compatible server, not DuckDB");
    });
    arguments.check(updateRate == null || !writers.isEmpty(), "--update-rate needs --writer");
    int rate = Objects.requireNonNullElse(updateRate, DEFAULT_UPDATE_RATE);
    arguments.between(1, 100_000, rate, "--update-rate");
    arguments.check(
        duckDbDriver == null || urls.values().stream().anyMatch(TargetOptions::isDuckDb),
        "--duckdb-driver needs a server such as duckdb=" + DuckDb.SCHEME + "FILE");
    List<Target> targets = new ArrayList<>();
    urls.forEach((name, url) -> {
      Endpoint endpoint = isDuckDb(url) ? duckDb(url, arguments) : client.endpoint(url, arguments);
      Optional<PacedWriter> writer =
          Optional.ofNullable(writerUrls.get(name))
              .map(primary -> new PacedWriter(client.endpoint(primary, arguments), rate));
      targets.add(new Target(name, endpoint, writer));
    });
    return targets;
  }

  private static Map<String, String> byName(List<String> values, String what, Arguments arguments) {
    Map<String, String> urls = new LinkedHashMap<>();
    for (String value : values) {
      int separator = value.indexOf("=jdbc:");
      arguments.check(
          separator > 0, "Specify each " + what + " as NAME=jdbc:mariadb://HOST:PORT/DATABASE");
      String name = value.substring(0, separator);
      arguments.check(!urls.containsKey(name), "Two " + what + "s are named '" + name + "'");
      urls.put(name, value.substring(separator + 1));
    }
    return urls;
  }

  private static boolean isDuckDb(String url) {
    return url.startsWith(DuckDb.SCHEME);
  }

  private Endpoint duckDb(String url, Arguments arguments) {
    if (duckDbDriver == null) {
      throw new ParameterException(
          arguments.command(), "PolarJ does not include DuckDB's JDBC driver. " + DOWNLOAD_DRIVER);
    }
    arguments.check(
        Files.isRegularFile(duckDbDriver),
        "--duckdb-driver: " + duckDbDriver + " is not a file. " + DOWNLOAD_DRIVER);
    try {
      return new Endpoint(url, "", "", false, Optional.of(new DuckDb(duckDbDriver, url)));
    } catch (IOException e) {
      throw new ParameterException(
          arguments.command(), "--duckdb-driver: " + e.getMessage() + ". " + DOWNLOAD_DRIVER, e);
    }
  }
}
