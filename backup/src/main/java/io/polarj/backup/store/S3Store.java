package io.polarj.backup.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Stores objects in an S3 bucket, with path-style requests. Each object is a single signed PUT, so
 * an interrupted upload leaves nothing behind.
 */
final class S3Store implements ObjectStore {
  static final String SCHEME = "s3://";

  private static final Logger LOG = LoggerFactory.getLogger(S3Store.class);
  private static final Pattern TARGET =
      Pattern.compile("s3://(\\w[\\w.-]*)((?:/[\\w-][\\w.-]*)*)/?");
  private static final Duration MAX_ATTEMPT = Duration.ofSeconds(30);
  private static final Duration FIRST_CONTACT_LIMIT = Duration.ofSeconds(5);

  private final S3Access access;
  private final Duration retryLimit;
  private final String bucket;
  private final String root;
  private final String location;
  private final CountDownLatch closed = new CountDownLatch(1);
  private S3Client client;
  private volatile boolean reached;
  private volatile String retriedError;

  S3Store(String target, S3Access access, Duration retryLimit) {
    Matcher parts = TARGET.matcher(target);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "'"
              + target
              + "' is not s3://BUCKET/PREFIX; the names may contain letters, digits, '.', '_' and '-'");
    }
    this.access = access;
    this.retryLimit = retryLimit;
    bucket = parts.group(1);
    root = (parts.group(2) + "/").substring(1);
    location = SCHEME + bucket + parts.group(2);
  }

  @Override
  public void put(String key, byte[] content) throws IOException {
    // Buckets with Object Lock refuse an upload without a checksum.
    String checksum = Base64.getEncoder().encodeToString(Md5Utils.computeMD5Hash(content));
    send(
        "write",
        key,
        s3 ->
            s3.putObject(
                put -> put.bucket(bucket).key(root + key).contentMD5(checksum),
                RequestBody.fromBytes(content)));
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    return send(
        "read",
        key,
        s3 -> {
          try {
            return Optional.of(
                s3.getObjectAsBytes(get -> get.bucket(bucket).key(root + key)).asByteArrayUnsafe());
          } catch (NoSuchKeyException _) {
            return Optional.empty();
          }
        });
  }

  @Override
  public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
    String token = null;
    do {
      ListObjectsV2Request request =
          ListObjectsV2Request.builder()
              .bucket(bucket)
              .prefix(root + prefix)
              .continuationToken(token)
              .build();
      ListObjectsV2Response page = send("list", prefix, s3 -> s3.listObjectsV2(request));
      if (page.isTruncated() == null
          || (page.isTruncated() && page.nextContinuationToken() == null)) {
        throw new IOException(
            access.endpoint() + " did not return an S3 listing; check the endpoint");
      }
      page.contents().stream()
          .map(object -> object.key().substring(root.length()))
          .filter(key -> !key.endsWith("/"))
          .forEach(visitor);
      token = page.isTruncated() ? page.nextContinuationToken() : null;
    } while (token != null);
  }

  @Override
  public void delete(String key) throws IOException {
    send(
        "delete",
        key,
        s3 -> {
          try {
            return Optional.of(s3.deleteObject(delete -> delete.bucket(bucket).key(root + key)));
          } catch (NoSuchKeyException _) {
            return Optional.empty(); // Google Cloud Storage reports a missing object, unlike S3.
          }
        });
  }

  /** The SDK's own retries would report only a timeout at their limit, not the server's error. */
  private <T> T send(String verb, String key, Function<S3Client, T> request) throws IOException {
    long startNanos = System.nanoTime();
    Backoff backoff = new Backoff(retryLimit, ThreadLocalRandom.current());
    while (true) {
      S3Client s3 = client();
      try {
        T response = request.apply(s3);
        reached = true;
        retriedError = null;
        return response;
      } catch (RuntimeException e) {
        S3Failure failure = S3Failure.of(e);
        String error =
            "cannot %s %s/%s at %s: %s"
                .formatted(verb, location, key, access.endpoint(), failure.reason());
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        Optional<Duration> pause = backoff.next(elapsed, failure.retryAfter());
        if (pause.isEmpty() || !retryable(failure, elapsed)) {
          retriedError = null;
          throw new IOException(error + "; " + failure.remedy(), e);
        }
        if (retriedError == null) {
          LOG.warn("{}; retrying", error);
        }
        retriedError = error;
        pause(pause.get());
      }
    }
  }

  private boolean retryable(S3Failure failure, Duration elapsed) {
    return switch (failure.kind()) {
      case TRANSIENT -> true;
      case UNREACHABLE -> reached || elapsed.compareTo(FIRST_CONTACT_LIMIT) < 0;
      case DOUBTFUL -> elapsed.compareTo(FIRST_CONTACT_LIMIT) < 0;
      case PERMANENT -> false;
    };
  }

  private void pause(Duration pause) throws InterruptedIOException {
    try {
      var _ = closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + access.endpoint());
    }
  }

  /** Created on first use, because loading the SDK would delay a promotion. */
  private synchronized S3Client client() throws IOException {
    if (closed.getCount() == 0) {
      throw new IOException("the connection to " + location + " is closed");
    }
    if (client == null) {
      client = access.newClient(Collections.min(List.of(MAX_ATTEMPT, retryLimit)));
    }
    return client;
  }

  @Override
  public Optional<String> retriedError() {
    return Optional.ofNullable(retriedError);
  }

  @Override
  public String location() {
    return location;
  }

  @Override
  public synchronized void close() {
    closed.countDown();
    if (client != null) {
      client.close();
    }
  }
}
