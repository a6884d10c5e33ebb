/** The database node: a replica that PolarCtrl can promote to primary and demote again. */
package io.polarj.server.node;
