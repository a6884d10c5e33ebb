package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.volume.format.SuperBlock;
import io.polarj.pfs.volume.format.VolumeLayout;
import java.io.IOException;

/** Converts volumes to older formats. */
public final class OldVolumes {
  private OldVolumes() {}

  /** Format 1 has the same layout but no Paxos file. */
  public static void makeFormat1(VolumeDevice device, long volumeId) throws IOException {
    DeviceIo io = new DeviceIo(device);
    SuperBlock now = Mkfs.superBlock(io);
    byte[] old = new SuperBlock(1, volumeId, now.volumeBytes(), now.layout()).encode();
    io.writeBytes(VolumeLayout.SUPERBLOCK, old);
    io.writeBytes(VolumeLayout.SUPERBLOCK_COPY, old);
  }

  public static int formatOf(VolumeDevice device) throws IOException {
    return Mkfs.superBlock(new DeviceIo(device)).format();
  }
}
