package io.polarj.backup.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.model.Credentials;
import software.amazon.awssdk.utils.cache.CachedSupplier;
import software.amazon.awssdk.utils.cache.RefreshResult;

/**
 * The temporary credentials of an AWS role, renewed before they expire. They come only from the
 * source that {@code backup.s3.role} names, and no source has a default address. Thread-safe.
 *
 * @param address where the credentials come from, for messages
 */
@NullMarked
record AwsRole(String address, Supplier<AwsCredentials> source) implements AwsCredentialsProvider {
  private static final Duration STS_LIMIT = Duration.ofSeconds(10);
  private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);
  private static final Duration EXPIRY_MARGIN = Duration.ofMinutes(1);

  /** Distinguishes a failure of the role's source from one of the S3 server. */
  static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnavailableException(String address, RuntimeException cause) {
      super("no credentials from " + address, cause);
    }
  }

  /** Opens no connection. */
  static AwsRole of(S3Settings settings, Map<String, String> environment, AwsClients clients) {
    String endpoint = settings.roleEndpoint();
    return switch (settings.role()) {
      case "web-identity" ->
          webIdentity(
              endpoint(endpoint, "AWS_ENDPOINT_URL_STS", environment), environment, clients);
      case "container" -> container(endpoint, environment);
      case "instance" ->
          instance(endpoint(endpoint, "AWS_EC2_METADATA_SERVICE_ENDPOINT", environment));
      default -> throw new IllegalArgumentException("unknown backup.s3.role " + settings.role());
    };
  }

  private static URI endpoint(String setting, String variable, Map<String, String> environment) {
    return AwsClients.endpoint(AwsClients.first(setting, environment.get(variable)))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "backup.s3.role needs an endpoint of the form http[s]://HOST[:PORT]; set backup.s3.role.endpoint in polarj.conf, or "
                    + variable));
  }

  private static String required(Map<String, String> environment, String... alternatives) {
    for (String name : alternatives) {
      String value = environment.getOrDefault(name, "");
      if (!value.isEmpty()) {
        return value;
      }
    }
    throw new IllegalArgumentException(
        "backup.s3.role needs the variable %s; give this pod or task a role, or change the setting"
            .formatted(String.join(" or ", alternatives)));
  }

  private static AwsRole instance(URI endpoint) {
    InstanceProfileCredentialsProvider provider =
        InstanceProfileCredentialsProvider.builder()
            .endpoint(endpoint.toString())
            .profileFile(ProfileFile.aggregator().build())
            .build();
    return new AwsRole(endpoint.toString(), provider::resolveCredentials);
  }

  /** The SDK reads the agent's address and token from the process's environment itself. */
  private static AwsRole container(String endpoint, Map<String, String> environment) {
    if (!endpoint.isEmpty()) {
      throw new IllegalArgumentException(
          "a container's role has its address from the environment; remove backup.s3.role.endpoint");
    }
    required(
        environment,
        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI");
    return new AwsRole(
        "the container's agent", ContainerCredentialsProvider.create()::resolveCredentials);
  }

  private static AwsRole webIdentity(URI sts, Map<String, String> environment, AwsClients clients) {
    WebIdentity identity =
        new WebIdentity(
            required(environment, "AWS_ROLE_ARN"),
            AwsClients.first(environment.get("AWS_ROLE_SESSION_NAME"), "polarj"),
            Path.of(required(environment, "AWS_WEB_IDENTITY_TOKEN_FILE")));
    return new AwsRole(
        sts.toString(), CachedSupplier.builder(() -> identity.assume(sts, clients)).build());
  }

  private record WebIdentity(String role, String session, Path tokenFile) {
    /** Reads the token each time, because Kubernetes replaces it. */
    RefreshResult<AwsCredentials> assume(URI endpoint, AwsClients clients) {
      try (StsClient sts =
          clients
              .configure(StsClient.builder(), endpoint, STS_LIMIT)
              .credentialsProvider(AnonymousCredentialsProvider.create())
              .build()) {
        String token = Files.readString(tokenFile).strip();
        Credentials issued =
            sts.assumeRoleWithWebIdentity(request ->
                    request.roleArn(role).roleSessionName(session).webIdentityToken(token))
                .credentials();
        return RefreshResult.<AwsCredentials>builder(
                AwsSessionCredentials.create(
                    issued.accessKeyId(), issued.secretAccessKey(), issued.sessionToken()))
            .prefetchTime(issued.expiration().minus(RENEWAL_MARGIN))
            .staleTime(issued.expiration().minus(EXPIRY_MARGIN))
            .build();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public AwsCredentials resolveCredentials() {
    try {
      return source.get();
    } catch (RuntimeException e) {
      throw new UnavailableException(address, e);
    }
  }
}
