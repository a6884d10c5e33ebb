/**
 * PolarCtrl's admin API: JSON over HTTP for operators and their tools, and metrics for Prometheus.
 * It keeps no state of its own.
 */
package io.polarj.polarctrl.admin;
