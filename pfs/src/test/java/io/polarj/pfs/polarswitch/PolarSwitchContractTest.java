package io.polarj.pfs.polarswitch;

/** Runs the contract against an in-process switch. */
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
