/**
 * Data integrity. {@link io.polarj.storage.repair.Repairs} fetches data that fails its checksum
 * from another member, and {@link io.polarj.storage.repair.Scrubber} periodically verifies and
 * compares all blocks. The module's README gives the rules.
 */
package io.polarj.storage.repair;
