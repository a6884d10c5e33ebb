package io.polarj.polarctrl.protocol;

/** A request to PolarCtrl. */
public sealed interface CtrlRequest extends CtrlMessage
    permits CreateVolume,
        GrowVolume,
        FindVolume,
        RouteRequest,
        WatchRoutes,
        FilesChanged,
        AcquireWriter,
        RenewWriter,
        ReleaseWriter,
        ServiceHeartbeat,
        StatusRequest,
        InstanceRequest,
        ReadLogGrant,
        ReplaceLogGrant {}
