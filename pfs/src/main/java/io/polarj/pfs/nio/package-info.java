/**
 * PolarFS as a {@code java.nio.file} provider for {@code pfs://volume/path}. It depends only on the
 * file API, so it works with any {@link io.polarj.pfs.file.FileSystem}.
 */
package io.polarj.pfs.nio;
