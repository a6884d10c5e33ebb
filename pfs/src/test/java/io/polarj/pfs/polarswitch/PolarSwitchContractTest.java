package io.polarj.pfs.polarswitch;

import org.junit.jupiter.api.Tag;

/** Runs the contract against an in-process switch. */
@Tag("slow")
final class PolarSwitchContractTest extends FencedDeviceContract {
  @Override
  protected VolumeOpener opener() {
    return VolumeOpener.direct(
        cluster.clientLoop(),
        cluster.clientNetwork(),
        RouteSource.of(cluster.client()),
        SwitchSettings.DEFAULT);
  }
}
