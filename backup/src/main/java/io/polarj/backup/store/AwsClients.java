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
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;

/**
 * The configuration that the clients of S3 and STS share. The SDK's discovery of regions, profiles,
 * proxy variables and instance metadata is off.
 *
 * @param trust the configured private CA, or else the JDK's trust store
 */
@NullMarked
record AwsClients(String region, TrustManagerFactory trust, ProxyConfiguration proxy) {
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
  private static final String HOST = "(?:[\\w.-]+|\\[[0-9a-fA-F:.]+])";
  private static final Pattern PROXY =
      Pattern.compile("http://(?:([^:]+):(.*)@)?(" + HOST + ":\\d{1,5})/?");

  /** A setting takes precedence over the environment. */
  static AwsClients of(S3Settings settings, Map<String, String> environment) {
    return new AwsClients(
        first(
            settings.region(),
            environment.get("AWS_REGION"),
            environment.get("AWS_DEFAULT_REGION"),
            "us-east-1"),
        trust(first(settings.caFile(), environment.get("AWS_CA_BUNDLE"))),
        proxy(settings.proxy()));
  }

  /** Empty unless the text has the form {@code http[s]://HOST[:PORT]}. */
  static Optional<URI> endpoint(String text) {
    return text.matches("https?://" + HOST + "(:\\d{1,5})?/?")
        ? Optional.of(URI.create(text.replaceFirst("/$", "")))
        : Optional.empty();
  }

  /** Without a URL, the JVM's proxy properties apply. */
  private static ProxyConfiguration proxy(String url) {
    ProxyConfiguration.Builder proxy =
        ProxyConfiguration.builder().useEnvironmentVariableValues(false);
    if (url.isEmpty()) {
      return proxy.build();
    }
    Matcher parts = PROXY.matcher(url);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "backup.s3.proxy must have the form http://[USER:PASSWORD@]HOST:PORT");
    }
    return proxy
        .useSystemPropertyValues(false)
        .endpoint(URI.create("http://" + parts.group(3)))
        .username(parts.group(1))
        .password(parts.group(2))
        .build();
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

  /** The client makes one attempt per call and aborts it at the limit, also while it is sending. */
  <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> B configure(
      B builder, URI endpoint, Duration attemptLimit) {
    return builder
        .endpointOverride(endpoint)
        .region(Region.of(region))
        .defaultsMode(DefaultsMode.LEGACY)
        .dualstackEnabled(false)
        .fipsEnabled(false)
        .overrideConfiguration(client ->
            client
                .defaultProfileFile(ProfileFile.aggregator().build())
                .retryStrategy(AwsRetryStrategy.doNotRetry())
                .apiCallAttemptTimeout(attemptLimit))
        .httpClientBuilder(
            Apache5HttpClient.builder()
                .connectionTimeout(CONNECT_LIMIT)
                .socketTimeout(attemptLimit)
                .proxyConfiguration(proxy)
                .tlsTrustManagersProvider(trust::getTrustManagers));
  }

  /** The first value that is set, or an empty string. */
  static String first(@Nullable String... values) {
    for (String value : values) {
      if (value != null && !value.isEmpty()) {
        return value;
      }
    }
    return "";
  }
}
