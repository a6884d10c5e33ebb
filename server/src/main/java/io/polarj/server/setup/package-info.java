/** {@code polarj init}: the topology of a new multi-host cluster, and a bundle for each host. */
package io.polarj.server.setup;
