/**
 * The messages between PolarCtrl and its clients: PolarSwitch, the database nodes and the tools.
 * ChunkServers use {@code io.polarj.storage.protocol} instead. Requests are idempotent, and a
 * client resends each with the same ID until it is answered.
 */
package io.polarj.polarctrl.protocol;
