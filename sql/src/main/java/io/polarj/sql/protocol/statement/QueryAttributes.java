package io.polarj.sql.protocol.statement;

import io.netty.buffer.Unpooled;
import io.polarj.sql.expr.Values;
import io.polarj.sql.protocol.packet.PacketReader;
import io.polarj.sql.protocol.reply.FieldType;
import io.polarj.sql.session.StatementAttributes;
import io.polarj.sql.value.charset.TextCodec;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The named values that a client sends with one command. They stay in their wire form until a
 * statement asks for one, so they need no more memory than the command. Valid only while the
 * command's payload is.
 *
 * @param nulls the bitmap of all of the command's values
 * @param first the number of placeholders, whose values precede the attributes
 * @param count the number of all values
 * @param definitions starts at the type and name of the first attribute
 * @param values starts at the value of the first attribute that is not NULL
 */
@NullMarked
public record QueryAttributes(
    byte[] nulls,
    int first,
    int count,
    PacketReader definitions,
    PacketReader values,
    TextCodec codec)
    implements StatementAttributes {
  private static final int MAX_COUNT = 65_535;
  private static final int DATETIME_BYTES = 11;

  /** The size of the attributes with which a COM_QUERY begins. Throws if they are malformed. */
  public static int length(PacketReader command) {
    PacketReader in = command.duplicate();
    int count = readQueryCount(in);
    if (count > 0) {
      byte[] nulls = readNulls(in, count);
      PacketReader definitions = in.duplicate();
      skipDefinitions(in, count);
      skipValues(nulls, 0, count, definitions, in);
    }
    return command.remaining() - in.remaining();
  }

  /** Takes the first {@link #length} bytes of a COM_QUERY. Returns null if it has no attributes. */
  public static @Nullable QueryAttributes ofQuery(byte[] block, TextCodec codec) {
    if (block.length == 0 || block[0] == 0) {
      return null;
    }
    PacketReader in = new PacketReader(Unpooled.wrappedBuffer(block));
    int count = readQueryCount(in);
    if (count == 0) {
      return null;
    }
    byte[] nulls = readNulls(in, count);
    PacketReader definitions = in.duplicate();
    skipDefinitions(in, count);
    return new QueryAttributes(nulls, 0, count, definitions, in, codec);
  }

  static int readCount(PacketReader in) {
    long count = in.readLengthEncoded();
    if (count < 0 || count > MAX_COUNT) {
      throw PacketReader.malformed(Long.toUnsignedString(count) + " parameters");
    }
    return (int) count;
  }

  private static int readQueryCount(PacketReader in) {
    int count = readCount(in);
    if (in.readLengthEncoded() != 1) {
      throw PacketReader.malformed("more than one set of query attributes");
    }
    return count;
  }

  private static byte[] readNulls(PacketReader in, int count) {
    byte[] nulls = in.readBytes((count + 7) / 8);
    if (in.readByte() != 1) {
      throw PacketReader.malformed("query attributes without types");
    }
    return nulls;
  }

  static void skipDefinitions(PacketReader in, int count) {
    for (int i = 0; i < count; i++) {
      in.readShort();
      in.skip(in.readLength());
    }
  }

  static void skipValues(
      byte[] nulls, int first, int count, PacketReader definitions, PacketReader values) {
    for (int i = first; i < count; i++) {
      int type = definitions.readShort() & 0xff;
      definitions.skip(definitions.readLength());
      if (!ParameterReader.isNull(nulls, i)) {
        values.skip(valueLength(values, type));
      }
    }
  }

  /** Consumes the length, if the type has one. */
  private static int valueLength(PacketReader in, int type) {
    return switch (type) {
      case FieldType.NULL -> 0;
      case FieldType.TINY -> 1;
      case FieldType.SHORT, FieldType.YEAR -> 2;
      case FieldType.LONG, FieldType.INT24, FieldType.FLOAT -> 4;
      case FieldType.LONGLONG, FieldType.DOUBLE -> 8;
      default -> in.readLength();
    };
  }

  @Override
  public @Nullable String text(String name) {
    PacketReader nextDefinition = definitions.duplicate();
    PacketReader nextValue = values.duplicate();
    for (int i = first; i < count; i++) {
      int type = nextDefinition.readShort();
      boolean wanted = codec.decode(nextDefinition.readLengthEncodedBytes()).equalsIgnoreCase(name);
      boolean isNull = ParameterReader.isNull(nulls, i) || (type & 0xff) == FieldType.NULL;
      if (wanted) {
        return isNull ? null : text(nextValue, type);
      }
      if (!isNull) {
        nextValue.skip(valueLength(nextValue, type & 0xff));
      }
    }
    return null;
  }

  private String text(PacketReader in, int type) {
    Object number = ParameterReader.readNumber(in, type);
    if (number != null) {
      return Values.toText(number);
    }
    byte[] bytes = in.readLengthEncodedBytes();
    return switch (type & 0xff) {
      case FieldType.DATE -> date(padded(bytes));
      case FieldType.DATETIME, FieldType.TIMESTAMP -> dateTime(bytes);
      case FieldType.TIME -> time(padded(bytes));
      default -> codec.decode(bytes);
    };
  }

  /** Clients omit the trailing fields of a temporal value that are zero. */
  private static PacketReader padded(byte[] fields) {
    return new PacketReader(Unpooled.wrappedBuffer(Arrays.copyOf(fields, DATETIME_BYTES + 2)));
  }

  private static String date(PacketReader in) {
    return String.format(
        Locale.ROOT, "%04d-%02d-%02d", in.readShort(), in.readByte(), in.readByte());
  }

  private static String dateTime(byte[] fields) {
    PacketReader in = padded(fields);
    String text = date(in) + " " + clock(0, in);
    if (fields.length <= DATETIME_BYTES) {
      return text;
    }
    int minutes = (short) in.readShort();
    return String.format(
        Locale.ROOT,
        "%s%c%d:%02d",
        text,
        minutes < 0 ? '-' : '+',
        Math.abs(minutes) / 60,
        Math.abs(minutes) % 60);
  }

  private static String time(PacketReader in) {
    return (in.readByte() == 1 ? "-" : "") + clock(Integer.toUnsignedLong(in.readInt()), in);
  }

  private static String clock(long days, PacketReader in) {
    return String.format(
        Locale.ROOT,
        "%02d:%02d:%02d.%06d",
        24 * days + in.readByte(),
        in.readByte(),
        in.readByte(),
        Integer.toUnsignedLong(in.readInt()));
  }
}
