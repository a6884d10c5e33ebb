# Multi-table UPDATE and DELETE without primary keys, and duplicate keys.
CREATE TABLE sale (n INT, note VARCHAR(9), KEY (n));
= rows 0
CREATE TABLE goal (g INT);
= rows 0
INSERT INTO sale VALUES (1, 'a'), (1, 'a'), (2, 'b'), (3, 'c'), (NULL, NULL);
= rows 5
INSERT INTO goal VALUES (1), (1), (2), (9);
= rows 4
UPDATE sale JOIN goal ON g = n SET n = n + 1;
= rows 3
SELECT * FROM sale ORDER BY n, note;
= n | note
= NULL | NULL
= 2 | a
= 2 | a
= 3 | b
= 3 | c
UPDATE goal LEFT JOIN sale ON g = n SET note = 'hit', g = g + 10;
= rows 6
SELECT * FROM sale ORDER BY n, note;
= n | note
= NULL | NULL
= 2 | hit
= 2 | hit
= 3 | b
= 3 | c
SELECT * FROM goal ORDER BY g;
= g
= 11
= 11
= 12
= 19
UPDATE sale a JOIN sale b ON a.n = b.n + 1 SET a.note = b.note WHERE EXISTS (SELECT 1 FROM goal WHERE g = b.n + 10);
= rows 2
UPDATE sale, (SELECT MAX(g) m FROM goal) d SET n = m WHERE n IS NULL;
= rows 1
SELECT * FROM sale ORDER BY n, note;
= n | note
= 2 | hit
= 2 | hit
= 3 | hit
= 3 | hit
= 19 | NULL
DELETE sale, goal FROM sale JOIN goal ON g = n + 9;
= rows 7
SELECT * FROM sale;
= n | note
= 19 | NULL
DELETE s FROM sale s RIGHT JOIN goal ON g = n + 1;
= rows 0
DELETE a, b FROM sale a JOIN sale b USING (n);
= rows 1
DELETE FROM goal USING goal;
= rows 1
SELECT (SELECT COUNT(*) FROM sale) sales, (SELECT COUNT(*) FROM goal) goals;
= sales | goals
= 0 | 0

CREATE TABLE word (id INT PRIMARY KEY, w VARCHAR(20), n INT, UNIQUE KEY (w(3)));
= rows 0
INSERT INTO word VALUES (1, 'maple', 0), (2, 'oak', 0);
= rows 2
INSERT INTO word VALUES (3, 'mapping', 0) ON DUPLICATE KEY UPDATE n = n + 1;
= rows 2
REPLACE INTO word VALUES (4, 'oaken', 5);
= rows 2
UPDATE word JOIN (SELECT 1 k) d ON id = k SET id = 4;
= error 1062 23000: Duplicate entry '4' for key 'word.PRIMARY'
UPDATE IGNORE word JOIN (SELECT 1 k) d ON id = k SET id = 4;
= rows 1
= warning 1062: Duplicate entry '4' for key 'word.PRIMARY'
SELECT * FROM word ORDER BY id;
= id | w | n
= 1 | maple | 1
= 4 | oaken | 5

CREATE TABLE same (id INT AUTO_INCREMENT PRIMARY KEY, v INT);
= rows 0
INSERT IGNORE INTO same VALUES (1, 1), (2, 2), (1, 3);
= rows 2, key 1
= warning 1062: Duplicate entry '1' for key 'same.PRIMARY'
REPLACE INTO same VALUES (1, 1);
= rows 1, key 1
REPLACE INTO same VALUES (1, 2);
= rows 2, key 1
