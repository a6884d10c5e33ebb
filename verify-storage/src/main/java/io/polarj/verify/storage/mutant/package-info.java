/** The mutants of the storage layer. See docs/internals/INJECTED_BUGS.md. */
package io.polarj.verify.storage.mutant;
