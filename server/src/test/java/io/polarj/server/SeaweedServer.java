package io.polarj.server;

import static org.awaitility.Awaitility.await;

import io.polarj.server.cluster.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A SeaweedFS S3 server on loopback, with one bucket. It needs {@code weed} on the PATH. */
final class SeaweedServer implements AutoCloseable {
  static final String BUCKET = "backups";
  static final String SECRET = "test-secret";
  private static final String ACCESS_KEY = "test-key";

  private final Process process;
  private final int port;

  SeaweedServer(Path directory) throws IOException {
    port = TestPorts.freeBase();
    Path identities =
        Files.writeString(
            directory.resolve("s3.json"),
            """
            {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
              "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
            """
                .formatted(ACCESS_KEY, SECRET));
    List<String> command =
        new ArrayList<>(
            List.of(
                "weed",
                "-logtostderr",
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=32",
                "-volume.minFreeSpace=100MiB",
                "-s3",
                "-s3.config=" + identities,
                "-s3.port.iceberg=0",
                "-s3.localSocket=" + directory.resolve("s3.sock"),
                "-filer.localSocket=" + directory.resolve("filer.sock")));
    int next = port;
    for (String role : List.of("s3", "master", "volume", "filer")) {
      command.add("-" + role + ".port=" + next);
      command.add("-" + role + ".port.grpc=" + (next + 100));
      next++;
    }
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().put("HOME", directory.toString());
    process = builder.start();
    try {
      createBucket();
    } catch (RuntimeException e) {
      close();
      throw new IOException(
          "SeaweedFS did not start:\n" + Files.readString(directory.resolve("log")), e);
    }
  }

  private void createBucket() {
    try (S3Client client =
        S3Client.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + port))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> AwsBasicCredentials.create(ACCESS_KEY, SECRET))
            .defaultsMode(DefaultsMode.LEGACY)
            .forcePathStyle(true)
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .build()) {
      ConditionFactory ready =
          await()
              .atMost(Duration.ofMinutes(2))
              .failFast(() -> !process.isAlive())
              .ignoreExceptions();
      ready.until(() -> client.createBucket(bucket -> bucket.bucket(BUCKET)) != null);
      RequestBody body = RequestBody.fromBytes(new byte[65_536]);
      ready.until(() -> client.putObject(put -> put.bucket(BUCKET).key("ready"), body) != null);
    }
  }

  int port() {
    return port;
  }

  static String settings(int port, String secret) {
    return """
    backup.s3.endpoint = http://127.0.0.1:%d
    backup.s3.region = us-east-1
    backup.s3.access.key = %s
    backup.s3.secret.key = %s
    """
        .formatted(port, ACCESS_KEY, secret);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
