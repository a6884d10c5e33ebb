/**
 * {@code polarj ctl}: the operator's tool for the control plane. It uses only PolarCtrl's admin
 * API, so it runs on any host. {@code recover} also works on a stopped cluster.
 */
package io.polarj.server.ctl;
