package io.polarj.engine.dictionary;

import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The attributes of {@link ColumnDef} that dictionary format 2 has no field for. Only the stored
 * form of a table has this extension.
 *
 * @param flags by column ordinal
 */
record ColumnAttributes(List<Integer> flags) implements TableExtension {
  private static final int INVISIBLE = 1;

  /** Empty if format 2 can express all columns. */
  static Optional<TableExtension> of(TableDef table) {
    List<Integer> flags =
        table.columns().stream().map(column -> column.invisible() ? INVISIBLE : 0).toList();
    return flags.contains(INVISIBLE) ? Optional.of(new ColumnAttributes(flags)) : Optional.empty();
  }

  TableDef applyTo(TableDef table) {
    if (flags.size() != table.columns().size()
        || flags.stream().anyMatch(bits -> bits > INVISIBLE)) {
      throw new IllegalArgumentException("column attributes " + flags);
    }
    return table.withColumns(
        IntStream.range(0, flags.size())
            .mapToObj(i -> table.columns().get(i).withInvisible(flags.get(i) == INVISIBLE))
            .toList());
  }

  @Override
  public String feature() {
    return "an invisible column";
  }

  static void write(DataOutputStream out, ColumnAttributes attributes) throws IOException {
    for (int bits : attributes.flags) {
      out.writeByte(bits);
    }
  }

  static ColumnAttributes read(DataInputStream in) throws IOException {
    List<Integer> flags = new ArrayList<>();
    while (in.available() > 0) {
      flags.add(in.readUnsignedByte());
    }
    return new ColumnAttributes(flags);
  }
}
