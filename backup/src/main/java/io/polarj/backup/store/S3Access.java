package io.polarj.backup.store;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.services.s3.S3Client;

/** How to reach the configured S3 server. There is no default endpoint or source of credentials. */
record S3Access(URI endpoint, AwsCredentialsProvider credentials, AwsClients clients) {
  private static final String COMMAND_LIMIT_SECONDS = "20";

  /** A setting takes precedence over the environment. */
  static S3Access of(S3Settings settings, Map<String, String> environment) {
    String url =
        AwsClients.first(
            settings.endpoint(),
            environment.get("AWS_ENDPOINT_URL_S3"),
            environment.get("AWS_ENDPOINT_URL"));
    URI endpoint =
        AwsClients.endpoint(url)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "an s3:// target needs an endpoint of the form https://HOST[:PORT]; set backup.s3.endpoint in polarj.conf, or AWS_ENDPOINT_URL"));
    AwsClients clients = AwsClients.of(settings, environment);
    return new S3Access(endpoint, credentials(settings, environment, clients), clients);
  }

  private static AwsCredentialsProvider credentials(
      S3Settings settings, Map<String, String> environment, AwsClients clients) {
    String accessKey = settings.accessKey();
    String secretKey = settings.secretKey();
    String command = settings.credentialsCommand();
    boolean keysSet = !accessKey.isEmpty() || !secretKey.isEmpty();
    if (!settings.role().equals(S3Settings.NO_ROLE)) {
      if (keysSet || !command.isEmpty()) {
        throw new IllegalArgumentException(
            "backup.s3.role excludes backup.s3.access.key and backup.s3.credentials.command; remove one");
      }
      return AwsRole.of(settings, environment, clients);
    }
    if (!settings.roleEndpoint().isEmpty()) {
      throw new IllegalArgumentException("backup.s3.role.endpoint is set; set backup.s3.role too");
    }
    if (!command.isEmpty()) {
      if (keysSet) {
        throw new IllegalArgumentException(
            "set either backup.s3.credentials.command or backup.s3.access.key, not both");
      }
      return ProcessCredentialsProvider.builder()
          .command(List.of("timeout", COMMAND_LIMIT_SECONDS, "sh", "-c", command))
          .build();
    }
    String token = "";
    if (!keysSet) {
      accessKey = environment.getOrDefault("AWS_ACCESS_KEY_ID", "");
      secretKey = environment.getOrDefault("AWS_SECRET_ACCESS_KEY", "");
      token = environment.getOrDefault("AWS_SESSION_TOKEN", "");
    }
    if (accessKey.isEmpty() || secretKey.isEmpty()) {
      throw new IllegalArgumentException(
          "an s3:// target needs credentials; set backup.s3.access.key and backup.s3.secret.key, backup.s3.role or backup.s3.credentials.command in polarj.conf, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    return StaticCredentialsProvider.create(
        token.isEmpty()
            ? AwsBasicCredentials.create(accessKey, secretKey)
            : AwsSessionCredentials.create(accessKey, secretKey, token));
  }

  /** Uses no trailing checksums or chunked encoding, which many S3-compatible servers lack. */
  S3Client newClient(Duration attemptLimit) {
    return clients
        .configure(S3Client.builder(), endpoint, attemptLimit)
        .credentialsProvider(credentials)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 ->
            s3.pathStyleAccessEnabled(true)
                .chunkedEncodingEnabled(false)
                .expectContinueEnabled(false))
        .build();
  }
}
