/** The objects of a backup target: manifests, blocks and locks. */
package io.polarj.backup.repository;
