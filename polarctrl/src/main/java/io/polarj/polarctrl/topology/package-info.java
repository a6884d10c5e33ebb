/** The database nodes of a volume and the election of their primary. Sans-I/O. */
package io.polarj.polarctrl.topology;
