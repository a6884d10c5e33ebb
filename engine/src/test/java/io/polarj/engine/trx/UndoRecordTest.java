package io.polarj.engine.trx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.trx.UndoRecord.IndexEntry;
import io.polarj.engine.trx.UndoRecord.Kind;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class UndoRecordTest {
  private static final byte[] KEY = hex("0a0b");
  private static final List<IndexEntry> ADDED = List.of(new IndexEntry(6, hex("cc")));
  private static final byte[] PATCH = hex("05 020a0b ac02 09 00 01 0601cc 01 0601dd eeff");

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits.replace(" ", ""));
  }

  private static void assertStoredAs(UndoRecord record, int kind, byte[] body) {
    assertThat(record.encode()).isEqualTo(body);
    assertThat(UndoRecord.decode(kind, 7, body)).usingRecursiveComparison().isEqualTo(record);
  }

  @Test
  void anUpdateOfRedoFormatOneKeepsItsLayout() {
    assertStoredAs(
        new UndoRecord(Kind.UPDATE, 7, 5, KEY, 300, 9, 0, true, ADDED, List.of(), hex("eeff")),
        2,
        hex(
            "0500000000000000 02000a0b 2c01000000000000 0900000000000000 00"
                + "01 0100 0600000000000000 0100cc eeff"));
  }

  @Test
  void aPatchHasTheDocumentedLayout() {
    List<IndexEntry> removed = List.of(new IndexEntry(6, hex("dd")));
    assertStoredAs(
        new UndoRecord(Kind.PATCH, 7, 5, KEY, 300, 9, 0, true, ADDED, removed, hex("eeff")),
        4,
        PATCH);
  }

  @Test
  void aTruncatedRecordIsCorruption() {
    for (int length = 0; length < PATCH.length - 2; length++) {
      byte[] body = Arrays.copyOf(PATCH, length);
      assertThatThrownBy(() -> UndoRecord.decode(4, 7, body))
          .isInstanceOf(EngineException.Corruption.class);
    }
  }
}
