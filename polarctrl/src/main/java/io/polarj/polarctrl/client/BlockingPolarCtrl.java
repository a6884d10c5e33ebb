package io.polarj.polarctrl.client;

import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.polarctrl.protocol.InstancesReply;
import io.polarj.polarctrl.protocol.LogGrantReply;
import io.polarj.polarctrl.protocol.StatusReply;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.polarctrl.protocol.WriterReply;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;

/**
 * A blocking {@link PolarCtrlClient} for tools, mounts and launchers. It must not be used on an
 * event loop. A call throws {@link CtrlException} after the client's timeout at the latest.
 */
public final class BlockingPolarCtrl {
  private final PolarCtrlClient client;

  public BlockingPolarCtrl(PolarCtrlClient client) {
    this.client = client;
  }

  public VolumeReply createVolume(String name, long sizeBytes, long chunkBytes, int replicas)
      throws IOException {
    return await(client.createVolume(name, sizeBytes, chunkBytes, replicas));
  }

  public VolumeReply growVolume(String name, long sizeBytes) throws IOException {
    return await(client.growVolume(name, sizeBytes));
  }

  public VolumeInfo findVolume(String name) throws IOException {
    return await(client.findVolume(name));
  }

  public WriterReply acquireWriter(long volume, String owner, boolean force) throws IOException {
    return await(client.acquireWriter(volume, owner, force));
  }

  public WriterReply renewWriter(long volume, String owner, long epoch) throws IOException {
    return await(client.renewWriter(volume, owner, epoch));
  }

  public WriterReply releaseWriter(long volume, String owner, long epoch) throws IOException {
    return await(client.releaseWriter(volume, owner, epoch));
  }

  public LogGrantReply logGrant(String volume) throws IOException {
    return await(client.logGrant(volume));
  }

  public LogGrantReply replaceLogGrant(String volume, long epoch, String expected, String next)
      throws IOException {
    return await(client.replaceLogGrant(volume, epoch, expected, next));
  }

  public StatusReply status() throws IOException {
    return await(client.status());
  }

  public StatusReply status(String scope) throws IOException {
    return await(client.status(scope));
  }

  public InstancesReply instances(LongFunction<InstanceRequest> request) throws IOException {
    return await(client.instances(request));
  }

  private static <T> T await(CompletableFuture<T> future) throws IOException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof CtrlException refused) {
        throw new CtrlException(refused);
      }
      throw new IOException("the request to PolarCtrl failed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for PolarCtrl");
    }
  }
}
