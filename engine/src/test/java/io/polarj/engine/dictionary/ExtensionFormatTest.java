package io.polarj.engine.dictionary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableExtension;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExtensionFormatTest {
  private static final StoredTable PLAIN =
      new StoredTable(
          new TableDef(
              9,
              1,
              "s",
              "t",
              List.of(),
              List.of(new IndexDef(10, "P", true, true, List.of())),
              Map.of()),
          List.of(new StoredTable.StoredIndex(10, 1, 0)));

  private record Note(String feature) implements TableExtension {}

  @Test
  void extensionsAreReadAsWritten() throws IOException {
    List<ExtensionFormat<?>> formats =
        List.of(
            new ExtensionFormat<>(
                7,
                Note.class,
                (out, note) -> out.writeUTF(note.feature()),
                in -> new Note(in.readUTF())));
    List<TableExtension> written = List.of(new Note("x"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ExtensionFormat.writeAll(new DataOutputStream(bytes), written, formats);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    assertEquals(written, ExtensionFormat.readAll(in, "t", formats));
  }

  @Test
  void definitionWithoutExtensionsKeepsFormat2() {
    assertEquals(2, TableCodec.encode(PLAIN)[0]);
  }

  @Test
  void format3IsReadWithoutTheList() {
    byte[] row = TableCodec.encode(PLAIN);
    row[0] = 3;
    assertEquals(PLAIN.def(), TableCodec.decode(row).def());
  }

  @Test
  void unknownTagIsRefused() {
    byte[] plain = TableCodec.encode(PLAIN);
    ByteBuffer row = ByteBuffer.allocate(plain.length + 8).put(plain).put(0, (byte) 3);
    row.putShort((short) 1).putShort((short) 999).putInt(0);
    String message =
        assertThrows(EngineException.Corruption.class, () -> TableCodec.decode(row.array()))
            .getMessage();
    assertTrue(message.contains("s.t has the unknown extension 999"), message);
  }
}
