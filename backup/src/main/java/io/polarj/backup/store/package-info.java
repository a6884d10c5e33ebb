/** Backup targets: a directory or an S3 bucket, seen as a flat store of objects. */
package io.polarj.backup.store;
