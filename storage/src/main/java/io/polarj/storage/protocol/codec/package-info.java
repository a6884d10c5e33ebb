/** The wire format of the storage messages. */
package io.polarj.storage.protocol.codec;
