/** Starts a real MySQL server, the reference for differential tests and the statement corpus. */
package io.polarj.reference;
