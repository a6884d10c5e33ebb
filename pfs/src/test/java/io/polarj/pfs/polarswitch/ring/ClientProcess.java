package io.polarj.pfs.polarswitch.ring;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * Writes to a volume through the daemon until killed, printing a line every 100 writes. Arguments:
 * socket, volume name, volume ID, volume size, chunk size, epoch.
 */
final class ClientProcess {
  private ClientProcess() {}

  public static void main(String[] arguments) throws Exception {
    long bytes = Long.parseLong(arguments[3]);
    VolumeInfo volume =
        new VolumeInfo(
            Long.parseLong(arguments[2]),
            arguments[1],
            bytes,
            bytes,
            Long.parseLong(arguments[4]),
            3,
            0,
            "");
    ThreadLoop loop = ThreadLoop.start("program");
    DaemonDevice device =
        DaemonDevice.open(
                loop,
                Path.of(arguments[0]),
                new VolumeOpener.Request(volume, Long.parseLong(arguments[5]), 0, 4711),
                "a program",
                SwitchSettings.DEFAULT)
            .get();
    MemorySegment page = Arena.ofAuto().allocate(16_384, 4096).fill((byte) 7);
    DeviceIo io = new DeviceIo(device);
    for (int written = 1; ; written++) {
      io.write(0, page);
      if (written % 100 == 0) {
        System.out.println(written);
      }
    }
  }
}
