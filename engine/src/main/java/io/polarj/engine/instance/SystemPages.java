package io.polarj.engine.instance;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.mtr.TreeLatches;

/** The fixed locations of the engine's own structures: the first page allocated in each file. */
final class SystemPages {
  static final int DICTIONARY_ROOT = 1;
  static final int UNDO_DIRECTORY = 1;

  private SystemPages() {}

  static BTree dictionaryTree(MtrSource mtrs, TreeLatches latches) {
    return new BTree(mtrs, latches, Tablespaces.DICTIONARY, DICTIONARY_ROOT, Dictionary.INDEX_ID);
  }
}
