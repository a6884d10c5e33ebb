# The error value of an ENUM survives a change of its members, even in strict mode.
CREATE TABLE t (id INT PRIMARY KEY, e ENUM('a', 'b', 'c') NOT NULL);
= rows 0
INSERT IGNORE INTO t VALUES (1, 'x'), (2, 'b');
= rows 2
= warning 1265: Data truncated for column 'e' at row 1
ALTER TABLE t MODIFY e ENUM('b', 'a') NOT NULL;
= rows 2
SELECT id, e, e + 0 FROM t ORDER BY id;
= id | e | e + 0
= 1 |  | 0
= 2 | b | 1
