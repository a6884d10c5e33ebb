package io.polarj.server.role;

import io.polarj.engine.logservice.FilePageStore;
import io.polarj.engine.logservice.PageQuota;
import io.polarj.engine.logservice.RedoPageFormat;
import io.polarj.logstore.page.PageServer;
import io.polarj.logstore.page.PageStore;
import io.polarj.logstore.protocol.Grant;
import io.polarj.logstore.protocol.Member;
import io.polarj.logstore.protocol.PageMessage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.local.LocalFileSystem;
import io.polarj.platform.disk.LocalSpace;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** A page server on the directory {@code store}. It starts once a grant names it. */
final class PageServerData implements LogMemberData {
  private record Quota(FileShare share, Path directory) implements PageQuota {
    @Override
    public void claim(long bytes) throws NoSpaceException {
      share.claim(directory, bytes, LocalSpace.Use.BULK);
    }

    @Override
    public void release(long bytes) {
      share.release(directory, bytes);
    }
  }

  private final Context context;
  private final Supplier<FileShare> newShare;
  private volatile FileShare share;
  private FileSystem files;
  private FilePageStore store;
  private volatile PageServer server;

  PageServerData(Context context, Supplier<FileShare> newShare) {
    this.context = context;
    this.newShare = newShare;
    share = newShare.get();
  }

  @Override
  public ServiceKind kind() {
    return ServiceKind.PAGE_SERVER;
  }

  @Override
  public List<Member> membersOf(Grant grant) {
    return grant.layout().pageServers();
  }

  private Path root() {
    return context.directory().resolve("store");
  }

  @Override
  public void create(long id) throws IOException {
    PrivateFiles.createDirectories(root());
    share = newShare.get(); // Erased pages no longer count.
  }

  @Override
  public void run(long id, Optional<Grant> named) throws IOException {
    if (named.isEmpty()) {
      return;
    }
    Grant grant = named.get();
    PageServer running = server;
    if (running != null) {
      context.loop().execute(() -> running.useGrant(grant));
      return;
    }
    files = new LocalFileSystem(root(), false);
    store =
        new FilePageStore(
            context.loop(),
            files,
            new Quota(share, root()),
            PageStore.Checkpoint.ofNewMember(grant));
    server =
        context.onLoop(() -> {
          PageServer started =
              new PageServer(
                  context.loop(),
                  context.network(),
                  id,
                  RedoPageFormat.INSTANCE,
                  store,
                  context.log().log(),
                  context.log().pages(),
                  context.failed());
          started.start(grant);
          return started;
        });
  }

  /** The primary removes a failed page server from the grant if two others have the pages. */
  @Override
  public boolean isDispensable(long id, Grant grant, CtrlLogDirectory directory) {
    return false;
  }

  @Override
  public void onMessage(Link from, Message message) {
    PageServer running = server;
    if (running != null) {
      running.onMessage(from, message);
    }
  }

  @Override
  public Progress progress() {
    PageServer running = server;
    if (running == null) {
      return Progress.NONE;
    }
    PageMessage.ServerStatus status = running.status();
    boolean seeded = status.storedLsn() != PageMessage.NO_LSN;
    String state = seeded ? ServiceInfo.SERVING : Progress.STARTING;
    File disk = root().toFile();
    long spareBytes =
        Math.min(
            DiskHeadroom.ofDisk(disk.getTotalSpace(), disk.getUsableSpace()),
            share.spareBytes(root()));
    return new Progress(
        status.outOfSpace() ? ServiceInfo.OUT_OF_SPACE : state,
        Math.max(0, status.storedLsn()),
        Math.max(0, status.appliedLsn()),
        seeded
            ? Map.of(ServiceInfo.SPARE_BYTES, String.valueOf(spareBytes))
            : Map.of("seeded_pages", String.valueOf(status.seededPages())));
  }

  @Override
  public void stop() throws IOException {
    PageServer old = server;
    try (FileSystem _ = files;
        FilePageStore _ = store) {
      files = null;
      store = null;
      if (old != null) {
        context.onLoop(() -> {
          server = null;
          old.close();
          return null;
        });
      }
    }
  }
}
