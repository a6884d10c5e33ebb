package io.polarj.binlog.follow.event;

/** Reads one non-null value of a row event, in the form in which its column stores it. */
interface ColumnDecoder {
  Object read(EventReader in);
}
