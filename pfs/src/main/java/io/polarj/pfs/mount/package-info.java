/** Mounts a volume of a running cluster in a program that is not one of its nodes. */
package io.polarj.pfs.mount;
