package io.polarj.bench.storage;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Static routes that stand in for PolarCtrl: all chunks of the volume have the same members. */
record FixedRoutes(long volume, List<GroupMember> members, int chunks, long chunkBytes) {
  ChunkId chunk(int index) {
    return new ChunkId(volume, index);
  }

  VolumeInfo info() {
    long bytes = chunks * chunkBytes;
    return new VolumeInfo(
        volume, "bench-" + volume, bytes, bytes, chunkBytes, members.size(), 1, "bench");
  }

  CompletableFuture<RouteReply> routes(long id, int first, int count) {
    List<ChunkRoute> routes = new ArrayList<>();
    for (int chunk = first; chunk < Math.min(chunks, first + count); chunk++) {
      routes.add(new ChunkRoute(chunk, 0, members));
    }
    return CompletableFuture.completedFuture(new RouteReply(0, info(), routes));
  }

  /** Creates the replicas on one member, and waits for them. */
  void createChunks(GroupMember member, EventLoop loop, Network client) throws Exception {
    CompletableFuture<Void> all = new CompletableFuture<>();
    int[] open = {chunks};
    loop.execute(() -> {
      Link link =
          client.connect(
              member.address(),
              (from, message) -> {
                if (message instanceof ControlReply reply && reply.status() != Status.OK) {
                  all.completeExceptionally(new IOException("create: " + reply));
                } else if (--open[0] == 0) {
                  all.complete(null);
                }
              });
      for (int chunk = 0; chunk < chunks; chunk++) {
        link.send(new CreateChunk(chunk, chunk(chunk), chunkBytes, 1, members));
      }
    });
    all.get(1, TimeUnit.MINUTES);
  }
}
