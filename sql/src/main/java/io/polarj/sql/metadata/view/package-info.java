/** The stored definitions of views. */
package io.polarj.sql.metadata.view;
