/** Benchmarks of each layer of the storage stack, with local file I/O as the baseline. */
package io.polarj.bench.storage;
