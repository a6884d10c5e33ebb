# Enforcement of foreign keys.

# RESTRICT, for every kind of statement
CREATE TABLE p (id INT PRIMARY KEY, v INT);
= rows 0
CREATE TABLE c (id INT PRIMARY KEY, p INT, FOREIGN KEY (p) REFERENCES p (id));
= rows 0
INSERT INTO p VALUES (1, 0), (2, 0), (3, 0);
= rows 3
INSERT INTO c VALUES (1, 1), (2, NULL);
= rows 2
INSERT INTO c VALUES (3, 2), (4, 9);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
INSERT INTO c VALUES (1, 9);
= error 1062 23000: Duplicate entry '1' for key 'c.PRIMARY'
INSERT INTO c VALUES (1, 9) ON DUPLICATE KEY UPDATE p = 1;
= rows 1
INSERT INTO c VALUES (1, 1) ON DUPLICATE KEY UPDATE p = 9;
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
INSERT IGNORE INTO c VALUES (3, 9), (4, 1);
= rows 1
= warning 1452: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
REPLACE INTO c VALUES (1, 9);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE c SET p = 9;
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE IGNORE c SET p = 9 WHERE id = 1;
= rows 1
= warning 1452: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
DELETE FROM p;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE p SET id = 7 WHERE id = 1;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE p SET id = 2 WHERE id = 1;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE p SET v = 1;
= rows 3
REPLACE INTO p VALUES (1, 5);
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
UPDATE IGNORE p SET id = id + 10;
= rows 3
= warning 1451: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
DELETE p FROM p JOIN c ON c.p = p.id;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
DELETE IGNORE FROM p;
= rows 2
= warning 1451: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
SELECT * FROM p;
= id | v
= 1 | 1
SELECT * FROM c ORDER BY id;
= id | p
= 1 | 1
= 2 | NULL
= 4 | 1
LOCK TABLES c WRITE;
= rows 0
INSERT INTO c VALUES (5, 1);
= rows 1
UNLOCK TABLES;
= rows 0

# foreign_key_checks = 0 skips checks and actions. Existing rows are not checked afterwards.
SET foreign_key_checks = 0;
= rows 0
INSERT INTO c VALUES (6, 66);
= rows 1
CREATE TABLE book (shelf INT, note INT, FOREIGN KEY (shelf) REFERENCES shelf (id) ON DELETE CASCADE);
= rows 0
SET foreign_key_checks = 1;
= rows 0
UPDATE c SET id = 7 WHERE id = 6;
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`p`) REFERENCES `p` (`id`))
INSERT INTO book VALUES (NULL, 0);
= rows 1
INSERT INTO book VALUES (77, 0);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`book`, CONSTRAINT `book_ibfk_1` FOREIGN KEY (`shelf`) REFERENCES `shelf` (`id`) ON DELETE CASCADE)
CREATE TABLE shelf (id INT PRIMARY KEY);
= rows 0
INSERT INTO shelf VALUES (77);
= rows 1
INSERT INTO book VALUES (77, 0);
= rows 1
SET foreign_key_checks = 0;
= rows 0
DELETE FROM shelf;
= rows 1
SET foreign_key_checks = 1;
= rows 0
UPDATE book SET note = 1;
= rows 2
DROP TABLE p, c, book, shelf;
= rows 0

# CASCADE and SET NULL over two levels, with a composite key
CREATE TABLE p (a INT, b VARCHAR(9), PRIMARY KEY (a, b));
= rows 0
CREATE TABLE c (id INT PRIMARY KEY, a INT, b VARCHAR(3), t TIMESTAMP NULL ON UPDATE CURRENT_TIMESTAMP, UNIQUE KEY u (a), CONSTRAINT k FOREIGN KEY (a, b) REFERENCES p (a, b) ON DELETE CASCADE ON UPDATE CASCADE);
= rows 0
CREATE TABLE g (n INT, a INT, FOREIGN KEY (a) REFERENCES c (a) ON DELETE SET NULL ON UPDATE SET NULL);
= rows 0
CREATE TABLE r (c INT, FOREIGN KEY (c) REFERENCES c (id) ON DELETE RESTRICT ON UPDATE NO ACTION);
= rows 0
INSERT INTO p VALUES (1, 'x'), (2, 'y'), (3, 'z');
= rows 3
INSERT INTO c (id, a, b) VALUES (1, 1, 'X'), (2, 2, 'y'), (3, 3, 'z'), (4, 44, NULL);
= rows 4
INSERT INTO c (id, a, b) VALUES (5, 5, 'x');
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `k` FOREIGN KEY (`a`, `b`) REFERENCES `p` (`a`, `b`) ON DELETE CASCADE ON UPDATE CASCADE)
INSERT INTO g VALUES (1, 1), (1, 1), (2, 2), (3, 3);
= rows 4
INSERT INTO r VALUES (3);
= rows 1
UPDATE p SET a = 10 WHERE a = 1;
= rows 1
UPDATE p SET b = 'Y' WHERE a = 2;
= rows 1
UPDATE p SET b = 'too long' WHERE a = 2;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `k` FOREIGN KEY (`a`, `b`) REFERENCES `p` (`a`, `b`) ON DELETE CASCADE ON UPDATE CASCADE)
UPDATE p SET a = 44 WHERE a = 2;
= error 1761 23000: Foreign key constraint for table 'p', record '44-Y' would lead to a duplicate entry in table 'c', key 'u'
UPDATE IGNORE p SET a = 44 WHERE a = 2;
= error 1761 23000: Foreign key constraint for table 'p', record '44-Y' would lead to a duplicate entry in table 'c', key 'u'
DELETE FROM p;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`r`, CONSTRAINT `r_ibfk_1` FOREIGN KEY (`c`) REFERENCES `c` (`id`) ON DELETE RESTRICT)
SELECT * FROM c ORDER BY id;
= id | a | b | t
= 1 | 10 | X | NULL
= 2 | 2 | Y | NULL
= 3 | 3 | z | NULL
= 4 | 44 | NULL | NULL
SELECT * FROM g ORDER BY n;
= n | a
= 1 | NULL
= 1 | NULL
= 2 | 2
= 3 | 3
BEGIN;
= rows 0
DELETE IGNORE FROM p;
= rows 2
= warning 1451: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`r`, CONSTRAINT `r_ibfk_1` FOREIGN KEY (`c`) REFERENCES `c` (`id`) ON DELETE RESTRICT)
SELECT * FROM c ORDER BY id;
= id | a | b | t
= 3 | 3 | z | NULL
= 4 | 44 | NULL | NULL
SELECT * FROM g ORDER BY n;
= n | a
= 1 | NULL
= 1 | NULL
= 2 | NULL
= 3 | 3
ROLLBACK;
= rows 0
LOCK TABLES p WRITE;
= rows 0
REPLACE INTO p VALUES (2, 'y');
= rows 2
UNLOCK TABLES;
= rows 0
DELETE FROM p WHERE a IN (SELECT a FROM c WHERE id = 1);
= rows 1
SELECT id FROM c ORDER BY id;
= id
= 3
= 4
DROP TABLE p, c, g, r;
= rows 0

# A nullable unique key as the parent, and CHAR against VARCHAR
CREATE TABLE p (u CHAR(4) UNIQUE);
= rows 0
CREATE TABLE c (u VARCHAR(4) NOT NULL, FOREIGN KEY (u) REFERENCES p (u) ON UPDATE CASCADE);
= rows 0
INSERT INTO p VALUES ('abcd'), (NULL);
= rows 2
INSERT INTO c VALUES ('ABCD');
= rows 1
UPDATE p SET u = NULL;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`u`) REFERENCES `p` (`u`) ON UPDATE CASCADE)
DELETE FROM p WHERE u IS NULL;
= rows 1
DROP TABLE c, p;
= rows 0

# Self-references
CREATE TABLE tree (id INT PRIMARY KEY, up INT, FOREIGN KEY (up) REFERENCES tree (id) ON DELETE CASCADE ON UPDATE CASCADE);
= rows 0
INSERT INTO tree VALUES (1, 1), (2, 1), (3, 2), (4, NULL), (5, 4);
= rows 5
INSERT INTO tree VALUES (6, 7), (7, NULL);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`tree`, CONSTRAINT `tree_ibfk_1` FOREIGN KEY (`up`) REFERENCES `tree` (`id`) ON DELETE CASCADE ON UPDATE CASCADE)
UPDATE tree SET id = 20 WHERE id = 2;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`tree`, CONSTRAINT `tree_ibfk_1` FOREIGN KEY (`up`) REFERENCES `tree` (`id`) ON DELETE CASCADE ON UPDATE CASCADE)
UPDATE tree SET id = 30 WHERE id = 3;
= rows 1
UPDATE tree SET up = 5 WHERE id = 4;
= rows 1
DELETE FROM tree;
= rows 2
INSERT INTO tree VALUES (1, NULL), (2, 1), (3, 2), (4, 3), (5, 4), (6, 5), (7, 6), (8, 7), (9, 8), (10, 9), (11, 10), (12, 11), (13, 12), (14, 13), (15, 14), (16, 15), (17, 16);
= rows 17
DELETE FROM tree WHERE id = 1;
= error 3008 HY000: Foreign key cascade delete/update exceeds max depth of 15.
DELETE FROM tree WHERE id = 2;
= error 3008 HY000: Foreign key cascade delete/update exceeds max depth of 15.
DELETE FROM tree WHERE id = 3;
= rows 1
DELETE FROM tree ORDER BY id + 0;
= rows 1
CREATE TABLE staff (id INT PRIMARY KEY, boss INT, FOREIGN KEY (boss) REFERENCES staff (id) ON DELETE SET NULL);
= rows 0
INSERT INTO staff VALUES (1, 1), (2, 1), (3, 2), (4, 3);
= rows 4
DELETE FROM staff WHERE id < 3;
= rows 2
SELECT * FROM staff ORDER BY id;
= id | boss
= 3 | NULL
= 4 | 3
CREATE TABLE own (id INT PRIMARY KEY, up INT, FOREIGN KEY (up) REFERENCES own (id));
= rows 0
INSERT INTO own VALUES (1, 1), (2, NULL);
= rows 2
DELETE FROM own WHERE id = 1;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`own`, CONSTRAINT `own_ibfk_1` FOREIGN KEY (`up`) REFERENCES `own` (`id`))
UPDATE own SET id = 5, up = 5 WHERE id = 1;
= error 1451 23000: Cannot delete or update a parent row: a foreign key constraint fails (`foreign_keys`.`own`, CONSTRAINT `own_ibfk_1` FOREIGN KEY (`up`) REFERENCES `own` (`id`))
UPDATE own SET id = 6, up = 6 WHERE id = 2;
= rows 1
TRUNCATE own;
= rows 0

# Two paths to the same row
CREATE TABLE p (id INT PRIMARY KEY);
= rows 0
CREATE TABLE c (a INT, b INT, FOREIGN KEY (a) REFERENCES p (id) ON DELETE SET NULL ON UPDATE CASCADE, FOREIGN KEY (b) REFERENCES p (id) ON DELETE CASCADE ON UPDATE CASCADE);
= rows 0
INSERT INTO p VALUES (1), (2);
= rows 2
INSERT INTO c VALUES (1, 1), (1, 2), (2, 1);
= rows 3
UPDATE p SET id = id + 10;
= rows 2
SELECT * FROM c ORDER BY a, b;
= a | b
= 11 | 11
= 11 | 12
= 12 | 11
DELETE FROM p WHERE id = 11;
= rows 1
SELECT * FROM c;
= a | b
= NULL | 12

# Checks read the latest committed rows and lock the parent.
BEGIN;
= rows 0
SELECT * FROM p;
= id
= 12
session b
INSERT INTO p VALUES (20), (21);
= rows 2
INSERT INTO c VALUES (21, 21);
= rows 1
DELETE FROM p WHERE id = 12;
= rows 1
session a
INSERT INTO c VALUES (12, NULL);
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`c`, CONSTRAINT `c_ibfk_1` FOREIGN KEY (`a`) REFERENCES `p` (`id`) ON DELETE SET NULL ON UPDATE CASCADE)
INSERT INTO c VALUES (20, NULL);
= rows 1
DELETE FROM p WHERE id = 21;
= rows 1
session b
SELECT * FROM p WHERE id = 20 FOR SHARE NOWAIT;
= id
= 20
SELECT * FROM p WHERE id = 20 FOR UPDATE NOWAIT;
= error 3572 HY000: Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set.
session a
COMMIT;
= rows 0
SELECT * FROM c;
= a | b
= 20 | NULL

# A foreign key on the primary key is checked before other unique keys.
CREATE TABLE sub (id INT PRIMARY KEY, u INT UNIQUE, FOREIGN KEY (id) REFERENCES p (id));
= rows 0
INSERT INTO sub VALUES (20, 1);
= rows 1
INSERT INTO sub VALUES (99, 1) ON DUPLICATE KEY UPDATE u = 2;
= error 1452 23000: Cannot add or update a child row: a foreign key constraint fails (`foreign_keys`.`sub`, CONSTRAINT `sub_ibfk_1` FOREIGN KEY (`id`) REFERENCES `p` (`id`))
