/** The stored definitions of views. */
package io.polarj.sql.view;
