package io.polarj.logstore.page;

/**
 * The operations of one redo group on one page, as a range of an array that never changes.
 *
 * @param pageId not negative
 * @param endLsn the end of the group, which becomes the page's LSN
 * @param initializes whether the operations define the whole page. A page's first change must.
 */
public record PageChange(
    long pageId, long endLsn, boolean initializes, byte[] redo, int offset, int length) {}
