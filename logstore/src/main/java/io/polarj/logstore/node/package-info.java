/** The log node: one of the six copies of the log, on a ring on its own device. */
package io.polarj.logstore.node;
