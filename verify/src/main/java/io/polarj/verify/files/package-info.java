/** Runs random file operations in a directory and compares the results with an in-memory model. */
package io.polarj.verify.files;
