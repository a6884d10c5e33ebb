/** A storage cluster of separate processes, and a load that verifies each page that it reads. */
package io.polarj.testbed.storage;
