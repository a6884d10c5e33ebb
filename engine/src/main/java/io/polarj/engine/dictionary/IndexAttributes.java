package io.polarj.engine.dictionary;

import io.polarj.engine.schema.CellGrid;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import io.polarj.engine.schema.WordRules;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The {@link IndexOptions} that dictionary format 2 has no field for. Only the stored form of a
 * table has this extension.
 *
 * @param flags in the order of the table's indexes
 */
record IndexAttributes(List<Integer> flags) implements TableExtension {
  private static final int EXTENDED_KEYS = 1;
  private static final int NGRAM = 2;
  private static final int NO_STOPWORDS = 4;
  private static final int GRID_SHIFT = 3;
  private static final int ALL = EXTENDED_KEYS | NGRAM | NO_STOPWORDS | 3 << GRID_SHIFT;

  /** Empty if format 2 can express all indexes. */
  static Optional<TableExtension> of(TableDef table) {
    List<Integer> flags = table.indexes().stream().map(index -> flags(index.options())).toList();
    return flags.stream().allMatch(bits -> bits == 0)
        ? Optional.empty()
        : Optional.of(new IndexAttributes(flags));
  }

  private static int flags(IndexOptions options) {
    return (options.extendedKeys() ? EXTENDED_KEYS : 0)
        | (options.words().ngram() ? NGRAM : 0)
        | (options.words().stopwords() ? 0 : NO_STOPWORDS)
        | options.grid().ordinal() << GRID_SHIFT;
  }

  TableDef applyTo(TableDef table) {
    if (flags.size() != table.indexes().size() || flags.stream().anyMatch(bits -> bits > ALL)) {
      throw new IllegalArgumentException("index attributes " + flags);
    }
    return table.withIndexes(
        IntStream.range(0, flags.size())
            .mapToObj(i -> with(table.indexes().get(i), flags.get(i)))
            .toList());
  }

  private static IndexDef with(IndexDef index, int bits) {
    return index.withOptions(
        index
            .options()
            .withExtendedKeys((bits & EXTENDED_KEYS) != 0)
            .withGrid(CellGrid.values()[bits >> GRID_SHIFT])
            .withWords(new WordRules((bits & NGRAM) != 0, (bits & NO_STOPWORDS) == 0)));
  }

  @Override
  public String feature() {
    return "an index with extended options";
  }

  static void write(DataOutputStream out, IndexAttributes attributes) throws IOException {
    for (int bits : attributes.flags) {
      out.writeByte(bits);
    }
  }

  static IndexAttributes read(DataInputStream in) throws IOException {
    List<Integer> flags = new ArrayList<>();
    while (in.available() > 0) {
      flags.add(in.readUnsignedByte());
    }
    return new IndexAttributes(flags);
  }
}
