/** The {@code polarj bench} command group. */
package io.polarj.bench;
