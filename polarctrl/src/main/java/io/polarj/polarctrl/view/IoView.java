package io.polarj.polarctrl.view;

/**
 * Client I/O over the last few seconds, as counted by the leaders. Latencies are means from a
 * request's arrival at the ChunkServer to its reply, or 0 if there were no requests.
 */
public record IoView(
    double readsPerSecond,
    double writesPerSecond,
    double readBytesPerSecond,
    double writtenBytesPerSecond,
    double readLatencyMicros,
    double writeLatencyMicros) {}
