/** The choice of nodes for replicas, by failure domain and provisioned space. Sans-I/O. */
package io.polarj.polarctrl.state.placement;
