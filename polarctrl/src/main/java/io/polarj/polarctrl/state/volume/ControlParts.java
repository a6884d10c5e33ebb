package io.polarj.polarctrl.state.volume;

import io.polarj.platform.clock.Clock;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ControlCalls;
import io.polarj.polarctrl.state.node.NodeTable;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.node.ShareTable;
import io.polarj.polarctrl.store.CtrlStore;

/** The components that the rest of the control plane builds on. */
public record ControlParts(
    CtrlSettings settings,
    Clock clock,
    CtrlStore store,
    NodeTable nodes,
    ReportTable reports,
    ShareTable shares,
    ChunkHealth health,
    ControlCalls calls,
    VolumeTable volumes,
    VolumeCreator creator) {}
