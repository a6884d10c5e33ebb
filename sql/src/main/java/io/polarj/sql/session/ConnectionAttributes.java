package io.polarj.sql.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The names and values with which a client described itself at login. They are bounded by {@link
 * #MAX_BYTES}, and kept in the form in which the proxy carries them between nodes. Immutable.
 */
@NullMarked
public final class ConnectionAttributes {
  /** MySQL's default for performance_schema_session_connect_attrs_size. */
  public static final int MAX_BYTES = 512;

  public static final ConnectionAttributes NONE = new ConnectionAttributes(new byte[0]);

  public record Attribute(String name, String value) {}

  private final byte[] encoded;

  private ConnectionAttributes(byte[] encoded) {
    this.encoded = encoded;
  }

  public static ConnectionAttributes of(List<Attribute> attributes) {
    StateWriter out = new StateWriter();
    attributes.forEach(
        each -> out.bytes(each.name().getBytes(UTF_8)).bytes(each.value().getBytes(UTF_8)));
    return new ConnectionAttributes(out.toBytes());
  }

  public static ConnectionAttributes read(StateReader in) {
    return new ConnectionAttributes(in.bytes());
  }

  public void write(StateWriter out) {
    out.bytes(encoded);
  }

  /** In the client's order. A name may be repeated. */
  public List<Attribute> list() {
    List<Attribute> attributes = new ArrayList<>();
    StateReader in = new StateReader(encoded);
    while (in.hasMore()) {
      attributes.add(new Attribute(new String(in.bytes(), UTF_8), new String(in.bytes(), UTF_8)));
    }
    return attributes;
  }

  public @Nullable String value(String name) {
    return list().stream()
        .filter(each -> each.name().equals(name))
        .map(Attribute::value)
        .findFirst()
        .orElse(null);
  }
}
