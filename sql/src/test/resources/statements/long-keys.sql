# Index keys whose sort keys are longer than an index entry.
CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR(768), UNIQUE KEY (s));
= rows 0
INSERT INTO t VALUES (1, CONCAT(REPEAT('한', 767), 'c')), (2, CONCAT(REPEAT('한', 767), 'a')), (3, CONCAT(REPEAT('한', 767), 'd')), (4, CONCAT(REPEAT('한', 767), 'b')), (5, REPEAT('한', 520)), (6, '한'), (7, REPEAT('ﷺ', 768));
= rows 7
INSERT IGNORE INTO t VALUES (8, CONCAT(REPEAT('한', 767), 'B')) ON DUPLICATE KEY UPDATE id = 40;
= rows 2
SELECT id FROM t FORCE INDEX (s) WHERE s > '' ORDER BY s;
= id
= 7
= 6
= 5
= 2
= 40
= 1
= 3
SELECT id FROM t FORCE INDEX (s) ORDER BY s DESC LIMIT 2;
= id
= 3
= 1
SELECT id FROM t WHERE s = CONCAT(REPEAT('한', 767), 'C');
= id
= 1
SELECT id FROM t FORCE INDEX (s) WHERE s > CONCAT(REPEAT('한', 767), 'a') AND s <= CONCAT(REPEAT('한', 767), 'c') ORDER BY id;
= id
= 1
= 40
SELECT COUNT(*) FROM t FORCE INDEX (s) WHERE s LIKE CONCAT(REPEAT('한', 600), '%');
= COUNT(*)
= 4
SELECT RIGHT(MAX(s), 1) FROM t;
= RIGHT(MAX(s), 1)
= d
CREATE TABLE b (p VARBINARY(3072) PRIMARY KEY, q VARBINARY(3072), KEY (q DESC));
= rows 0
INSERT INTO b SELECT CONCAT(REPEAT(0x00, 3071), CHAR(id)), CONCAT(REPEAT(0x01, 3071), CHAR(id % 2)) FROM t;
= rows 7
SELECT HEX(RIGHT(p, 1)) FROM b ORDER BY p;
= HEX(RIGHT(p, 1))
= 01
= 02
= 03
= 05
= 06
= 07
= 28
UPDATE b SET q = 'x' WHERE p > CONCAT(REPEAT(0x00, 3071), 0x05);
= rows 3
DELETE FROM b WHERE q = CONCAT(REPEAT(0x01, 3071), 0x01) ORDER BY p LIMIT 1;
= rows 1
CREATE TABLE child (p VARBINARY(3072), FOREIGN KEY (p) REFERENCES b (p) ON DELETE CASCADE);
= rows 0
INSERT INTO child SELECT p FROM b;
= rows 6
DELETE FROM b WHERE q = 'x';
= rows 3
ALTER TABLE b FORCE;
= rows 0
SELECT HEX(RIGHT(p, 1)) p, LENGTH(q) q FROM child JOIN b USING (p) ORDER BY 1;
= p | q
= 02 | 3072
= 03 | 3072
= 05 | 3072
CHECK TABLE t, b, child;
= Table | Op | Msg_type | Msg_text
= long_keys.t | check | status | OK
= long_keys.b | check | status | OK
= long_keys.child | check | status | OK
CREATE TEMPORARY TABLE scratch (s VARCHAR(768) PRIMARY KEY) SELECT s FROM t;
= rows 7
SELECT COUNT(*) FROM scratch WHERE s < CONCAT(REPEAT('한', 767), 'c');
= COUNT(*)
= 5
