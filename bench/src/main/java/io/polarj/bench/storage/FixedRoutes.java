package io.polarj.bench.storage;

import io.polarj.polarctrl.protocol.ChunkRoute;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.GroupMember;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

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
}
