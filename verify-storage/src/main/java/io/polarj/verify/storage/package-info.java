/** Deterministic simulation of the storage layer. See the module's README. */
package io.polarj.verify.storage;
