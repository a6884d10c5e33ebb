/** The plans that repair, move and delete replicas, and the balancing of leaders. Sans-I/O. */
package io.polarj.polarctrl.state.repair;
