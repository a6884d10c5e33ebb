# Query expansion.
CREATE TABLE post (id INT PRIMARY KEY, body TEXT, FULLTEXT(body));
= rows 0
INSERT INTO post VALUES (1,'garden roses'),(2,'roses thorns roses'),(3,'kitchen pots'),(4,'thorns hurt'),(5,'garden garden gnome kitchen'),(6,'other'),(7,'gnome roses');
= rows 7
ANALYZE TABLE post;
= Table | Op | Msg_type | Msg_text
= full_text_modes.post | analyze | status | OK
SELECT id, ROUND(MATCH(body) AGAINST('garden' WITH QUERY EXPANSION), 5) AS r FROM post ORDER BY id;
= id | r
= 1 | 0.43142
= 2 | 0.27081
= 3 | 0.29601
= 4 | 0
= 5 | 1.18404
= 6 | 0
= 7 | 0.43142
SELECT id, ROUND(MATCH(body) AGAINST('"garden roses"' WITH QUERY EXPANSION), 5) AS r FROM post ORDER BY id;
= id | r
= 1 | 0.43142
= 2 | 0
= 3 | 0
= 4 | 0
= 5 | 0
= 6 | 0
= 7 | 0
SELECT id, ROUND(MATCH(body) AGAINST('nothing' WITH QUERY EXPANSION), 5) AS r FROM post ORDER BY id;
= id | r
= 1 | 0
= 2 | 0
= 3 | 0
= 4 | 0
= 5 | 0
= 6 | 0
= 7 | 0
SELECT id, ROUND(MATCH(body) AGAINST('garden hurt' WITH QUERY EXPANSION), 5) AS r FROM post ORDER BY id;
= id | r
= 1 | 0.43142
= 2 | 0.56682
= 3 | 0.29601
= 4 | 1.0102
= 5 | 1.18404
= 6 | 0
= 7 | 0.43142
SELECT id FROM post WHERE MATCH(body) AGAINST('garden' WITH QUERY EXPANSION);
= id
= 5
= 1
= 7
= 3
= 2
SELECT id FROM post WHERE MATCH(body) AGAINST('garden' IN BOOLEAN MODE WITH QUERY EXPANSION);
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'WITH QUERY EXPANSION)' at line 1
CREATE VIEW v AS SELECT id FROM post WHERE MATCH(body) AGAINST('garden' IN NATURAL LANGUAGE MODE WITH QUERY EXPANSION);
= rows 0
SELECT * FROM v ORDER BY id;
= id
= 1
= 2
= 3
= 5
= 7
DELETE FROM post WHERE MATCH(body) AGAINST('hurt' WITH QUERY EXPANSION);
= rows 2
SELECT id FROM post ORDER BY id;
= id
= 1
= 3
= 5
= 6
= 7
CREATE TABLE ng (id INT PRIMARY KEY, body TEXT, FULLTEXT(body) WITH PARSER ngram);
= rows 0
INSERT INTO ng VALUES (1,'数据库'),(2,'据库管理'),(3,'管理'),(4,'xyz');
= rows 4
SELECT id FROM ng WHERE MATCH(body) AGAINST('数据' WITH QUERY EXPANSION);
= id
= 1
= 2

# Boolean search of MyISAM tables without an index.
CREATE TABLE m (id INT PRIMARY KEY, t VARCHAR(80), u TEXT, l VARCHAR(10) CHARSET latin1, b BLOB, n INT, tb VARCHAR(20) COLLATE utf8mb4_bin) ENGINE=myisam;
differs: the engine is only a name
= rows 0
= warning 1266: Using storage engine InnoDB for table 'm'
INSERT INTO m VALUES (1,'pruning roses','the big red garden cat','roses','roses',1234,'Roses'),(2,'kitchen pots about','roses and roses again','x','y',5,'roses'),(3,'rose''s thorn_s cat',NULL,NULL,NULL,NULL,NULL),(4,NULL,NULL,NULL,NULL,NULL,NULL);
= rows 4
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('roses pruning' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 2,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+roses +pruning' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+roses -pruning' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('-roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('ros*' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,1,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('ca*' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('cat' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+cat +roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('about' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('again' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+about +pots' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('>roses <pruning' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 2.167,1.5,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('>roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1.5,1.5,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('<roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0.667,0.667,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('~roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('pruning ~roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0.5,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+pruning ~roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0.833,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+pruning roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1.333,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"pruning roses"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"roses pruning"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"big red"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"red garden"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"roses and roses"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"runing rose"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+(roses pots) +(kitchen garden)' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1.333,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('(roses pruning) garden' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 3,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('>(roses pruning)' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 3,1.5,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+roses +' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('roses)' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('((roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('++roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+-roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('>>roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 2.25,2.25,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('@roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('rose' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,1,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('rose''s' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,1,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('thorn_s' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,1,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('roses roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 2,2,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('pruning-roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 2,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+ roses pots' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,2,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('*' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('the*' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+the +roses' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,1,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"roses the"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('+roses +(the)' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 0,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"pruning  roses"' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT GROUP_CONCAT(ROUND(MATCH(t, u) AGAINST('"pruning roses" @3' IN BOOLEAN MODE), 3) ORDER BY id) AS r FROM m;
= r
= 1,0,0,0
SELECT id FROM m WHERE MATCH(t) AGAINST('roses');
= error 1191 HY000: Can't find FULLTEXT index matching the column list
SELECT id FROM m WHERE MATCH(t) AGAINST('roses' WITH QUERY EXPANSION);
= error 1191 HY000: Can't find FULLTEXT index matching the column list
SELECT id FROM m WHERE MATCH(t,l) AGAINST('roses' IN BOOLEAN MODE);
differs: the columns are converted to a common character set
= id
= 1
SELECT id FROM m WHERE MATCH(b) AGAINST('roses' IN BOOLEAN MODE);
= id
= 1
SELECT id FROM m WHERE MATCH(n) AGAINST('1234' IN BOOLEAN MODE);
= id
= 1
SELECT id FROM m WHERE MATCH(tb) AGAINST('roses' IN BOOLEAN MODE);
= id
= 2
SELECT id FROM m WHERE MATCH(tb,t) AGAINST('Roses' IN BOOLEAN MODE);
= id
= 1
SELECT id, MATCH(t, t) AGAINST('roses' IN BOOLEAN MODE) AS twice, MATCH(t) AGAINST(NULL IN BOOLEAN MODE) AS nothing FROM m;
= id | twice | nothing
= 1 | 1 | 0
= 2 | 0 | 0
= 3 | 0 | 0
= 4 | 0 | 0
SELECT a.id FROM m a JOIN m b USING(id) WHERE MATCH(a.t,b.u) AGAINST('+pots +roses' IN BOOLEAN MODE);
= id
= 2
ALTER TABLE m ENGINE = InnoDB;
differs: no rows are copied
= rows 0
SELECT id FROM m WHERE MATCH(t) AGAINST('roses' IN BOOLEAN MODE);
= error 1191 HY000: Can't find FULLTEXT index matching the column list
