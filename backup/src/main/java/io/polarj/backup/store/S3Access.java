package io.polarj.backup.store;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * How to reach the configured S3 server. There is no default endpoint, and the SDK's discovery of
 * regions, profiles and instance metadata is off.
 *
 * @param trust the configured private CA, or else the JDK's trust store
 */
record S3Access(
    URI endpoint, String region, AwsCredentialsProvider credentials, TrustManagerFactory trust) {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
  private static final String COMMAND_LIMIT_SECONDS = "20";

  /** A setting takes precedence over the environment. */
  static S3Access of(S3Settings settings, Map<String, String> environment) {
    String endpoint =
        first(
            settings.endpoint(),
            environment.get("AWS_ENDPOINT_URL_S3"),
            environment.get("AWS_ENDPOINT_URL"));
    if (!endpoint.matches("https?://([\\w.-]+|\\[[0-9a-fA-F:.]+])(:\\d{1,5})?/?")) {
      throw new IllegalArgumentException(
          "an s3:// target needs an endpoint of the form https://HOST[:PORT]; set backup.s3.endpoint in polarj.conf, or AWS_ENDPOINT_URL");
    }
    return new S3Access(
        URI.create(endpoint.replaceFirst("/$", "")),
        first(
            settings.region(),
            environment.get("AWS_REGION"),
            environment.get("AWS_DEFAULT_REGION"),
            "us-east-1"),
        credentials(settings, environment),
        trust(first(settings.caFile(), environment.get("AWS_CA_BUNDLE"))));
  }

  private static AwsCredentialsProvider credentials(
      S3Settings settings, Map<String, String> environment) {
    String accessKey = settings.accessKey();
    String secretKey = settings.secretKey();
    String command = settings.credentialsCommand();
    boolean keysSet = !accessKey.isEmpty() || !secretKey.isEmpty();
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
          "an s3:// target needs credentials; set backup.s3.access.key and backup.s3.secret.key or backup.s3.credentials.command in polarj.conf, or AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
    }
    return StaticCredentialsProvider.create(
        token.isEmpty()
            ? AwsBasicCredentials.create(accessKey, secretKey)
            : AwsSessionCredentials.create(accessKey, secretKey, token));
  }

  private static TrustManagerFactory trust(String pemFile) {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(pemFile.isEmpty() ? null : authorities(Path.of(pemFile)));
      return trust;
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "cannot load the S3 server's CA from " + pemFile + " (" + e + "); check backup.s3.ca", e);
    }
  }

  private static KeyStore authorities(Path pemFile) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(pemFile))) {
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        store.setCertificateEntry("ca-" + store.size(), ca);
      }
    }
    if (store.size() == 0) {
      throw new IOException("the file has no certificate");
    }
    return store;
  }

  /**
   * A client that makes one attempt per call and aborts it at the limit, also while it is sending.
   * It uses no trailing checksums or chunked encoding, which many S3-compatible servers lack.
   */
  S3Client newClient(Duration attemptLimit) {
    return S3Client.builder()
        .endpointOverride(endpoint)
        .region(Region.of(region))
        .credentialsProvider(credentials)
        .defaultsMode(DefaultsMode.LEGACY)
        .dualstackEnabled(false)
        .fipsEnabled(false)
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 ->
            s3.pathStyleAccessEnabled(true)
                .chunkedEncodingEnabled(false)
                .expectContinueEnabled(false))
        .overrideConfiguration(client ->
            client
                .defaultProfileFile(ProfileFile.aggregator().build())
                .retryStrategy(AwsRetryStrategy.doNotRetry())
                .apiCallAttemptTimeout(attemptLimit))
        .httpClientBuilder(
            Apache5HttpClient.builder()
                .connectionTimeout(CONNECT_LIMIT)
                .socketTimeout(attemptLimit)
                .proxyConfiguration(
                    ProxyConfiguration.builder().useEnvironmentVariableValues(false).build())
                .tlsTrustManagersProvider(trust::getTrustManagers))
        .build();
  }

  private static String first(String... values) {
    return Stream.of(values)
        .filter(value -> value != null && !value.isEmpty())
        .findFirst()
        .orElse("");
  }
}
