# The ngram parser, and indexes without stopwords.
CREATE TABLE t (id INT PRIMARY KEY, s TEXT, FULLTEXT KEY k (s) WITH PARSER ngram COMMENT 'c');
= rows 0
SHOW CREATE TABLE t;
= Table | Create Table
= t | CREATE TABLE `t` (\n  `id` int NOT NULL,\n  `s` text,\n  PRIMARY KEY (`id`),\n  FULLTEXT KEY `k` (`s`) COMMENT 'c' /*!50100 WITH PARSER `ngram` */ \n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
INSERT INTO t VALUES (1, '数据库管理'), (2, '数据，仓库'), (3, '管理 数据'), (4, 'xyz data'), (5, 'xy yz'), (6, '数'), (7, '데이터 베이스'), (8, NULL);
= rows 8
SELECT id FROM t WHERE MATCH (s) AGAINST ('数据库') ORDER BY id;
= id
= 1
= 2
= 3
SELECT id FROM t WHERE MATCH (s) AGAINST ('数') ORDER BY id;
= id
SELECT id FROM t WHERE MATCH (s) AGAINST ('data') ORDER BY id;
= id
SELECT id FROM t WHERE MATCH (s) AGAINST ('数据库' IN BOOLEAN MODE) ORDER BY id;
= id
= 1
SELECT id FROM t WHERE MATCH (s) AGAINST ('+数据 -管理' IN BOOLEAN MODE) ORDER BY id;
= id
= 2
SELECT id FROM t WHERE MATCH (s) AGAINST ('数*' IN BOOLEAN MODE) ORDER BY id;
= id
= 1
= 2
= 3
SELECT id FROM t WHERE MATCH (s) AGAINST ('数据库*' IN BOOLEAN MODE) ORDER BY id;
= id
= 1
SELECT id FROM t WHERE MATCH (s) AGAINST ('"管理 数据"' IN BOOLEAN MODE) ORDER BY id;
= id
= 3
SELECT id FROM t WHERE MATCH (s) AGAINST ('xyz' IN BOOLEAN MODE) ORDER BY id;
= id
= 4
= 5
SELECT id FROM t WHERE MATCH (s) AGAINST ('+(仓库 베이스)' IN BOOLEAN MODE) ORDER BY id;
= id
= 2
= 7
SELECT id FROM t WHERE MATCH (s) AGAINST ('++XY' IN BOOLEAN MODE) ORDER BY id;
= id
= 4
= 5
SELECT id FROM t WHERE MATCH (s) AGAINST ('at' IN BOOLEAN MODE) ORDER BY id;
= id
SET innodb_ft_enable_stopword = OFF;
= rows 0
ALTER TABLE t DROP INDEX k;
= rows 0
CREATE FULLTEXT INDEX k ON t (s) WITH PARSER ngram;
= rows 0
CREATE TABLE w (s TEXT, FULLTEXT (s));
= rows 0
INSERT INTO w VALUES ('the end'), ('no');
= rows 2
SELECT s FROM w WHERE MATCH (s) AGAINST ('the');
= s
= the end
SELECT id FROM t WHERE MATCH (s) AGAINST ('data' IN BOOLEAN MODE) ORDER BY id;
= id
= 4
UPDATE t SET s = '仓库' WHERE MATCH (s) AGAINST ('data' IN BOOLEAN MODE);
= rows 1
SELECT id FROM t WHERE MATCH (s) AGAINST ('仓库') ORDER BY id;
= id
= 2
= 4
ALTER TABLE w ADD FULLTEXT other (s) WITH PARSER mecab;
= error 1128 HY000: Function 'mecab' is not defined
SELECT @@ngram_token_size;
= @@ngram_token_size
= 2
