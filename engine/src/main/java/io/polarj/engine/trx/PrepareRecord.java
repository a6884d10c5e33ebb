package io.polarj.engine.trx;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The undo record that marks a transaction as prepared. Its explicit row locks are stored in the
 * LOCKS records just before it. See docs/internals/DATA_ON_DISK.md for both formats.
 *
 * @param read the tables with a SHARED_READ metadata lock
 * @param written the tables with a SHARED_WRITE metadata lock
 */
record PrepareRecord(
    Xid xid, IsolationLevel isolation, List<ObjectName> read, List<ObjectName> written) {
  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(xid.formatId());
      out.writeUTF(xid.gtridHex());
      out.writeUTF(xid.bqualHex());
      out.writeUTF(isolation.name());
      writeNames(out, read);
      writeNames(out, written);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static PrepareRecord decode(byte[] body) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
      Xid xid = new Xid(in.readLong(), in.readUTF(), in.readUTF());
      return new PrepareRecord(
          xid, IsolationLevel.valueOf(in.readUTF()), readNames(in), readNames(in));
    } catch (IOException | IllegalArgumentException e) {
      throw new EngineException.Corruption("malformed PREPARE undo record: " + e);
    }
  }

  private static void writeNames(DataOutputStream out, List<ObjectName> names) throws IOException {
    out.writeInt(names.size());
    for (ObjectName name : names) {
      out.writeUTF(name.schema());
      out.writeUTF(name.table());
    }
  }

  private static List<ObjectName> readNames(DataInputStream in) throws IOException {
    List<ObjectName> names = new ArrayList<>();
    for (int count = in.readInt(); count > 0; count--) {
      names.add(new ObjectName(in.readUTF(), in.readUTF()));
    }
    return names;
  }
}
