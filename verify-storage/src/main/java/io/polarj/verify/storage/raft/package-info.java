/** Runs the production chunk replica on simulated disks and networks, and checks the results. */
package io.polarj.verify.storage.raft;
