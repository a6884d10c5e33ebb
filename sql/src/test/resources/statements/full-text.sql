# FULLTEXT indexes and MATCH ... AGAINST.
CREATE TABLE d (id INT PRIMARY KEY, t VARCHAR(100), b TEXT, n INT, l TEXT CHARSET latin1, FULLTEXT k (t, b), FULLTEXT INDEX (t(5)), KEY (n));
= rows 0
SHOW CREATE TABLE d;
= Table | Create Table
= d | CREATE TABLE `d` (\n  `id` int NOT NULL,\n  `t` varchar(100) DEFAULT NULL,\n  `b` text,\n  `n` int DEFAULT NULL,\n  `l` text CHARACTER SET latin1 COLLATE latin1_swedish_ci,\n  PRIMARY KEY (`id`),\n  KEY `n` (`n`),\n  FULLTEXT KEY `k` (`t`,`b`),\n  FULLTEXT KEY `t` (`t`)\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
SELECT index_name i, column_name c, collation o, index_type t FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY 1, 2;
= i | c | o | t
= k | b | NULL | FULLTEXT
= k | t | NULL | FULLTEXT
= n | n | A | BTREE
= PRIMARY | id | A | BTREE
= t | t | NULL | FULLTEXT
INSERT INTO d (id, t, b) VALUES (1, 'red apple', 'apple pie with the apple sauce'), (2, 'green pear', 'pear and apple of eden'), (3, 'blue plum', NULL), (4, 'application', 'o''reilly foo_bar e-mail 12345 Café—Москва'), (5, 'apply applause', 'apple'), (6, 'x', 'the who');
= rows 6
ANALYZE TABLE d;
= Table | Op | Msg_type | Msg_text
= full_text.d | analyze | status | OK
CHECK TABLE d;
= Table | Op | Msg_type | Msg_text
= full_text.d | check | status | OK
SELECT id, MATCH (b, t) AGAINST ('apple pear') r FROM d ORDER BY id;
= id | r
= 1 | 0.2718571722507477
= 2 | 1.301657795906067
= 3 | 0
= 4 | 0
= 5 | 0.0906190574169159
= 6 | 0

# Rows come in order of relevance.
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('apple pear');
= id
= 2
= 1
= 5
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('+apple -pear');
= id
= 2
= 1
= 5
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('"apple pie" plum');
= id
= 1
= 3
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('"pie apple');
= id
= 1
= 2
= 5
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('the who x');
= id
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('o''reilly');
= id
= 4
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('foo');
= id
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('CAFE');
= id
= 4
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('москва');
= id
= 4
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('');
= id

# Boolean mode.
SELECT id, ROUND(MATCH (t, b) AGAINST ('+apple -pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('+apple -pear' IN BOOLEAN MODE);
= id | r
= 1 | 0.2719
= 5 | 0.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('+apple pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('+apple pear' IN BOOLEAN MODE);
= id | r
= 2 | 1.3017
= 1 | 0.2719
= 5 | 0.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('apple ~pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('apple ~pear' IN BOOLEAN MODE);
= id | r
= 2 | 0.3017
= 1 | 0.2719
= 5 | 0.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('~pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('~pear' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('<apple' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('<apple' IN BOOLEAN MODE);
= id | r
= 1 | -0.7281
= 2 | -0.9094
= 5 | -0.9094
SELECT id, ROUND(MATCH (t, b) AGAINST ('>apple >pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('>apple >pear' IN BOOLEAN MODE);
= id | r
= 2 | 2.3017
= 1 | 1.2719
= 5 | 1.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('+apple +(>pie <pear)' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('+apple +(>pie <pear)' IN BOOLEAN MODE);
= id | r
= 1 | 1.8774
= 2 | 0.3017
SELECT id, ROUND(MATCH (t, b) AGAINST ('pl*' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('pl*' IN BOOLEAN MODE);
= id | r
= 3 | 0.6055
SELECT id, ROUND(MATCH (t, b) AGAINST ('"pie with the apple"' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"pie with the apple"' IN BOOLEAN MODE);
= id | r
= 1 | 0.8774
SELECT id, ROUND(MATCH (t, b) AGAINST ('"pie apple"' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"pie apple"' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('"apple apple"' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"apple apple"' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('"the apple"' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"the apple"' IN BOOLEAN MODE);
= id | r
= 1 | 0.2719
= 2 | 0.0906
= 5 | 0.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('apple -"green pear"' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('apple -"green pear"' IN BOOLEAN MODE);
= id | r
= 1 | 0.2719
= 5 | 0.0906
SELECT id, ROUND(MATCH (t, b) AGAINST ('"pie sauce" @4' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"pie sauce" @4' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('"pie sauce" @5' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"pie sauce" @5' IN BOOLEAN MODE);
= id | r
= 1 | 1.211
SELECT id, ROUND(MATCH (t, b) AGAINST ('"sauce red" @9' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('"sauce red" @9' IN BOOLEAN MODE);
= id | r
= 1 | 1.211
SELECT id, ROUND(MATCH (t, b) AGAINST ('+the +apple' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('+the +apple' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('-apple' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('-apple' IN BOOLEAN MODE);
= id | r
SELECT id, ROUND(MATCH (t, b) AGAINST ('+apple,pear' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('+apple,pear' IN BOOLEAN MODE);
= id | r
= 2 | 1.3017
SELECT id, ROUND(MATCH (t, b) AGAINST ('*plum' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('*plum' IN BOOLEAN MODE);
= id | r
= 3 | 0.6055
SELECT id, ROUND(MATCH (t, b) AGAINST ('()' IN BOOLEAN MODE), 4) r FROM d WHERE MATCH (t, b) AGAINST ('()' IN BOOLEAN MODE);
= id | r
SELECT id FROM d WHERE MATCH (t) AGAINST ('app*' IN BOOLEAN MODE) ORDER BY id;
= id
= 1
= 4
= 5
SELECT id FROM d WHERE MATCH (t) AGAINST ('++a' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected '+' in the full-text query
SELECT id FROM d WHERE MATCH (t) AGAINST ('a+' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected end in the full-text query
SELECT id FROM d WHERE MATCH (t) AGAINST ('*' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected end in the full-text query
SELECT id FROM d WHERE MATCH (t) AGAINST ('a@b' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected '@' in the full-text query
SELECT id FROM d WHERE MATCH (t) AGAINST ('(apple' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected end in the full-text query
SELECT id FROM d WHERE MATCH (t) AGAINST ('apple)' IN BOOLEAN MODE) ORDER BY id;
= error 1064 42000: You have an error in your SQL syntax; unexpected ')' in the full-text query

# Query shapes.
SELECT id FROM d WHERE MATCH t, b AGAINST (CONCAT('apple', ' pear') IN NATURAL LANGUAGE MODE) LIMIT 1;
= id
= 2
SELECT id FROM d WHERE MATCH (t, b) AGAINST (12345);
= id
= 4
SELECT id FROM d WHERE MATCH (t, b) AGAINST (NULL);
= id
SELECT id FROM d WHERE MATCH (t, b) AGAINST ((SELECT 'plum'));
= id
= 3
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('apple pear') > 0.1;
= id
= 2
= 1
SELECT COUNT(*) FROM d WHERE MATCH (t, b) AGAINST ('apple') >= 0;
= COUNT(*)
= 6
SELECT id FROM d WHERE NOT MATCH (t, b) AGAINST ('apple') ORDER BY id;
= id
= 3
= 4
= 6
SELECT id FROM d WHERE MATCH (t) AGAINST ('apple') OR id = 6 ORDER BY id;
= id
= 1
= 6
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('apple') AND id = 2;
= id
= 2
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('apple') AND MATCH (t) AGAINST ('red');
= id
= 1
SELECT MAX(id) FROM d WHERE MATCH (t, b) AGAINST ('apple');
= MAX(id)
= 5
SELECT id, MATCH (t) AGAINST ('plum') r FROM d HAVING r > 0;
= id | r
= 3 | 0.6055193543434143
SELECT id, t FROM d GROUP BY id ORDER BY MATCH (t) AGAINST ('plum') DESC, id LIMIT 2;
= id | t
= 3 | blue plum
= 1 | red apple
SELECT d.id, e.t FROM d e JOIN d ON d.id = e.id WHERE MATCH (d.t, d.b) AGAINST ('apple pear');
= id | t
= 2 | green pear
= 1 | red apple
= 5 | apply applause
SELECT d.id, e.t FROM d LEFT JOIN d e ON d.id = e.id AND MATCH (e.t) AGAINST ('pear') WHERE d.id < 3 ORDER BY 1;
= id | t
= 1 | NULL
= 2 | green pear
SELECT id FROM (SELECT id, t title FROM d) x WHERE MATCH (title) AGAINST ('pear');
= id
= 2
SELECT id FROM d WHERE id IN (SELECT id + 1 FROM d WHERE MATCH (t) AGAINST ('pear'));
= id
= 3
SELECT id FROM d WHERE t = 'blue plum';
= id
= 3
SELECT MATCH (b) AGAINST ('x') FROM d;
= error 1191 HY000: Can't find FULLTEXT index matching the column list
SELECT MATCH (t) AGAINST (b) FROM d;
= error 1210 HY000: Incorrect arguments to AGAINST
SELECT MATCH (d.t, e.b) AGAINST ('x') FROM d, d e;
= error 1210 HY000: Incorrect arguments to MATCH
SELECT id FROM d WHERE MATCH (t) AGAINST ('x' WITH QUERY EXPANSION);
= id

# DML and DDL.
UPDATE d SET t = 'ripe pear pear', id = id + 10 WHERE MATCH (t) AGAINST ('pear');
= rows 1
DELETE FROM d WHERE MATCH (t, b) AGAINST ('+apple -pear' IN BOOLEAN MODE);
= rows 2
SELECT id FROM d WHERE MATCH (t, b) AGAINST ('apple green') FOR UPDATE;
= id
= 12
ALTER TABLE d ADD FULLTEXT (n);
= error 1283 HY000: Column 'n' cannot be part of FULLTEXT index
ALTER TABLE d ADD FULLTEXT (t, l);
= error 1283 HY000: Column 'l' cannot be part of FULLTEXT index
ALTER TABLE d MODIFY b BLOB;
= error 1283 HY000: Column 'b' cannot be part of FULLTEXT index
CREATE TEMPORARY TABLE scratch (t TEXT, FULLTEXT (t));
= error 1796 HY000: Cannot create FULLTEXT index on temporary InnoDB table
CREATE TABLE copy (t VARCHAR(50) COLLATE utf8mb4_0900_as_cs) SELECT t FROM d;
= rows 4
CREATE FULLTEXT INDEX words ON copy (t);
differs: no column is added for full-text search, so there is no warning of one
= rows 0
SELECT t FROM copy WHERE MATCH (t) AGAINST ('rip* Blue' IN BOOLEAN MODE);
= t
= blue plum
= ripe pear pear
ALTER TABLE copy MODIFY t TEXT COLLATE utf8mb4_general_ci;
= rows 4
SELECT t FROM copy WHERE MATCH (t) AGAINST ('rip* Blue' IN BOOLEAN MODE) ORDER BY t;
= t
= blue plum
= ripe pear pear
CREATE VIEW titles AS SELECT id, t FROM d WHERE MATCH (t, b) AGAINST ('pl* pear' IN BOOLEAN MODE);
= rows 0
SELECT id FROM titles WHERE MATCH (t) AGAINST ('ripe');
= id
= 12
TRUNCATE copy;
= rows 0
SELECT t FROM copy WHERE MATCH (t) AGAINST ('blue');
= t
DROP INDEX words ON copy;
= rows 0
SELECT t FROM copy WHERE MATCH (t) AGAINST ('blue');
= error 1191 HY000: Can't find FULLTEXT index matching the column list
