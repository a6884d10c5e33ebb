/** The hosts of a cluster in network namespaces of one machine, for campaigns and tests. */
package io.polarj.tools.site;
