/** Encrypts the objects of backup targets and cold stores, and obtains and rotates their keys. */
package io.polarj.backup.encryption;
