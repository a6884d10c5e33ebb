/** Runs generated statements as prepared statements. */
package io.polarj.verify.prepared;
