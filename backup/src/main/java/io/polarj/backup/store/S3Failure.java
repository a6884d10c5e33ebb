package io.polarj.backup.store;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;

/**
 * Why an S3 request failed, and whether a retry can help.
 *
 * @param retryAfter the pause that the server asked for, or zero
 */
record S3Failure(Kind kind, String reason, String remedy, Duration retryAfter) {
  private static final Set<Integer> TRANSIENT_STATUS = Set.of(408, 429, 500, 502, 503, 504);
  private static final Set<String> TRANSIENT_CODES =
      Set.of(
          "RequestTimeout",
          "BadDigest",
          "OperationAborted",
          "IDPCommunicationError",
          "KMS.ThrottlingException");
  private static final String NETWORK = "check the server, the network and backup.s3.proxy";

  enum Kind {
    TRANSIENT,
    /** No connection: an outage if the server has answered before, and otherwise likely a typo. */
    UNREACHABLE,
    /** Usually permanent, but a refusal of a valid request can end within seconds. */
    DOUBTFUL,
    PERMANENT
  }

  static S3Failure of(RuntimeException error) {
    if (error instanceof AwsRole.UnavailableException
        && error.getCause() instanceof RuntimeException cause) {
      // Agents and the metadata service report an outage in many ways, but STS refuses explicitly.
      S3Failure ofSource = of(cause);
      return new S3Failure(
          cause instanceof AwsServiceException ? ofSource.kind : Kind.UNREACHABLE,
          error.getMessage() + ": " + ofSource.reason,
          "check backup.s3.role, and that this host may assume the role",
          ofSource.retryAfter);
    }
    if (error instanceof AwsServiceException refusal) {
      return ofResponse(refusal);
    }
    String reason = causes(error).toList().getLast().toString();
    if (causedBy(error, CertificateException.class)
        || causedBy(error, SSLPeerUnverifiedException.class)) {
      return of(Kind.PERMANENT, reason, "check the endpoint's name and backup.s3.ca");
    }
    if (causedBy(error, ConnectException.class) || causedBy(error, UnknownHostException.class)) {
      return of(Kind.UNREACHABLE, reason, NETWORK);
    }
    if (error instanceof ApiCallAttemptTimeoutException) {
      return of(Kind.TRANSIENT, "the request timed out", NETWORK);
    }
    return error instanceof RetryableException || causedBy(error, IOException.class)
        ? of(Kind.TRANSIENT, reason, NETWORK)
        : of(Kind.PERMANENT, reason, "check the endpoint and the credentials");
  }

  private static S3Failure of(Kind kind, String reason, String remedy) {
    return new S3Failure(kind, reason, remedy, Duration.ZERO);
  }

  private static S3Failure ofResponse(AwsServiceException refusal) {
    String code = Objects.requireNonNullElse(refusal.awsErrorDetails().errorCode(), "");
    String message = refusal.awsErrorDetails().errorMessage();
    String reason =
        ("HTTP " + refusal.statusCode() + " " + code).strip()
            + (message == null ? "" : ": " + message.replaceAll("\\p{Cc}+", " "));
    if (TRANSIENT_STATUS.contains(refusal.statusCode())
        || TRANSIENT_CODES.contains(code)
        || refusal.isThrottlingException()) {
      Duration retryAfter =
          refusal
              .awsErrorDetails()
              .sdkHttpResponse()
              .firstMatchingHeader("Retry-After")
              .map(S3Failure::parseRetryAfter)
              .orElse(Duration.ZERO);
      return new S3Failure(Kind.TRANSIENT, reason, NETWORK, retryAfter);
    }
    return of(
        code.equals("InvalidIdentityToken") ? Kind.DOUBTFUL : Kind.PERMANENT,
        reason,
        switch (code) {
          case "NoSuchBucket" -> "create the bucket first";
          case "AccessDenied" ->
              "the credentials need s3:ListBucket, s3:GetObject, s3:PutObject and s3:DeleteObject";
          case "InvalidObjectState" ->
              "restore the object from its archive storage class, and remove that lifecycle rule";
          case "ExpiredToken" ->
              "set backup.s3.role or backup.s3.credentials.command to refresh the credentials";
          case "RequestTimeTooSkewed" -> "correct this host's clock";
          default -> "check the endpoint, region and credentials";
        });
  }

  /** The header holds seconds or a date. A malformed one asks for nothing. */
  private static Duration parseRetryAfter(String value) {
    if (value.matches("\\d{1,9}")) {
      return Duration.ofSeconds(Long.parseLong(value));
    }
    try {
      Instant date = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
      return Duration.ofMillis(Math.max(0, date.toEpochMilli() - System.currentTimeMillis()));
    } catch (DateTimeParseException _) {
      return Duration.ZERO;
    }
  }

  private static Stream<Throwable> causes(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause);
  }

  private static boolean causedBy(Throwable error, Class<? extends Throwable> type) {
    return causes(error).anyMatch(type::isInstance);
  }
}
