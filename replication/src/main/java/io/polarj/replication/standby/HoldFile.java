package io.polarj.replication.standby;

import io.polarj.engine.replay.ControlFile;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.MessageWriter;
import io.polarj.replication.shipping.RedoHold;
import io.polarj.replication.shipping.ShippingMessage.Standby;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Stores a source's {@link RedoHold}s on its volume, where every future primary finds them. */
final class HoldFile {
  private static final ControlFile FILE = new ControlFile("/redo-holds", 1);

  private HoldFile() {}

  static List<RedoHold> read(FileSystem fileSystem) throws IOException {
    List<RedoHold> holds = new ArrayList<>();
    FILE.read(fileSystem)
        .ifPresent(in -> {
          while (in.remaining() > 0) {
            Standby standby =
                new Standby(
                    in.getLong(),
                    in.getLong(),
                    new Address(in.getString(), in.getInt()),
                    in.getBoolean());
            holds.add(new RedoHold(standby, in.getLong(), in.getBoolean()));
          }
        });
    return holds;
  }

  static void write(FileSystem fileSystem, List<RedoHold> holds) throws IOException {
    MessageWriter out = new MessageWriter();
    for (RedoHold hold : holds) {
      Standby standby = hold.standby();
      out.putLong(standby.id()).putLong(standby.epoch());
      out.putString(standby.address().host())
          .putInt(standby.address().port())
          .putBoolean(standby.synchronous());
      out.putLong(hold.lsn()).putBoolean(hold.blocksCommits());
    }
    FILE.write(fileSystem, out);
  }
}
