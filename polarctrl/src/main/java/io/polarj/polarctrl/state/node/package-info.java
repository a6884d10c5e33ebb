/** The ChunkServers: their liveness, their reports, and the requests sent to them. Sans-I/O. */
package io.polarj.polarctrl.state.node;
