package io.polarj.backup.encryption;

import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operator's keys, one per line of a {@link KeySource}. The first encrypts, and all decrypt. An
 * unknown ID makes it read the source again, so a rotation needs no restart. Thread-safe.
 */
@NullMarked
public final class MasterKeys {
  /** Spares a key service the console's polls, and bounds how long a removed key is accepted. */
  private static final long CACHE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private record Reading(List<CipherKey> keys, @Nullable IOException failure, long endNanos) {}

  private final KeySource source;
  private final Clock clock;
  private volatile Reading last = new Reading(List.of(), null, 0);

  public MasterKeys(KeySource source, Clock clock) {
    this.clock = clock;
    this.source = source;
  }

  /** Reads the source. */
  public List<String> ids() throws IOException {
    return read().stream().map(CipherKey::id).toList();
  }

  /** Reads the source. */
  CipherKey first() throws IOException {
    return read().getFirst();
  }

  /** Returns the key that the store at this location needs. */
  CipherKey require(String id, String location) throws IOException {
    Reading cached = last;
    boolean usable =
        clock.nanoTime() - cached.endNanos < CACHE_NANOS && find(cached.keys, id).isPresent();
    List<CipherKey> keys = usable ? cached.keys : read();
    return find(keys, id)
        .orElseThrow(() ->
            new IOException(
                "wrong key: %s is encrypted with key %s, but %s has only %s; add that key as another line"
                    .formatted(
                        location, id, source.name(), keys.stream().map(CipherKey::id).toList())));
  }

  private static Optional<CipherKey> find(List<CipherKey> keys, String id) {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst();
  }

  /** Concurrent callers share one outcome, so the deadlines of a hung command do not add up. */
  private List<CipherKey> read() throws IOException {
    Reading before = last;
    synchronized (this) {
      if (last == before) {
        try {
          last = new Reading(parse(source.read()), null, clock.nanoTime());
        } catch (IOException e) {
          last = new Reading(List.of(), e, clock.nanoTime());
        }
      }
      if (last.failure != null) {
        throw new IOException(last.failure.getMessage(), last.failure);
      }
      return last.keys;
    }
  }

  private List<CipherKey> parse(String text) throws IOException {
    if (text.length() > KeySource.MAX_BYTES) {
      throw malformed("has more than " + KeySource.MAX_BYTES + " bytes");
    }
    List<CipherKey> keys = new ArrayList<>();
    List<String> lines = text.lines().map(String::strip).toList();
    for (String line : lines) {
      if (line.matches("\\p{XDigit}{64}")) {
        keys.add(new CipherKey(HexFormat.of().parseHex(line)));
      } else if (line.matches("[\\p{Alnum}+/]{43}=")) {
        keys.add(new CipherKey(Base64.getDecoder().decode(line)));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw malformed("has an invalid key in line " + (lines.indexOf(line) + 1));
      }
    }
    if (keys.isEmpty()) {
      throw malformed("has no key");
    }
    return keys;
  }

  private IOException malformed(String problem) {
    return new IOException(
        "%s %s; a key is 32 random bytes in hexadecimal or Base64, as from `openssl rand -hex 32`"
            .formatted(source.name(), problem));
  }
}
