package io.polarj.polarctrl.protocol;

/**
 * Asks for the ChunkServers, the volumes and the services.
 *
 * @param scope selects the services of an instance; empty for the pool's and the default instance's
 */
public record StatusRequest(long requestId, String scope) implements CtrlRequest {
  public StatusRequest(long requestId) {
    this(requestId, "");
  }
}
