/** A timed workload of box and radius queries over points with a SPATIAL index. */
package io.polarj.bench.spatial;
