/** Adds {@code polarj sim} and {@code polarj bench} to the program. */
package io.polarj.verify;
