/** MySQL packets: framing, field encoding and capability flags. */
package io.polarj.sql.protocol.packet;
