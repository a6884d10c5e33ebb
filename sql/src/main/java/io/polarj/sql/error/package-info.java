/** MySQL error codes, and the translation of engine exceptions to them. */
package io.polarj.sql.error;
