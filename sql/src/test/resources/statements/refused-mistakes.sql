# Mistakes that would give a wrong result if they were accepted.
CREATE TABLE contact (name VARCHAR(20), phone VARCHAR(20), doc JSON);
= rows 0
INSERT INTO contact (name, phone) VALUES ('Ada', '555'), ('Bo', NULL);
= rows 2
SELECT COUNT(name, phone) FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', phone) FROM contact' at line 1
SELECT COUNT(name, phone) OVER () FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', phone) OVER () FROM contact' at line 1
SELECT COUNT(c.*) FROM contact c;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '*) FROM contact c' at line 1
SELECT SUM(name, phone) FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', phone) FROM contact' at line 1
SELECT COUNT() FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ') FROM contact' at line 1
SELECT STD(DISTINCT phone) FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'DISTINCT phone) FROM contact' at line 1
SELECT UPPER(DISTINCT name) FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near 'DISTINCT name) FROM contact' at line 1
CREATE VIEW v AS SELECT COUNT(name, phone) FROM contact;
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', phone) FROM contact' at line 1
PREPARE s FROM 'SELECT 1 FROM contact HAVING COUNT(name, phone) > ?';
= error 1064 42000: You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near ', phone) > ?' at line 1
SELECT COUNT(DISTINCT name, phone) AS a, COUNT(CONCAT(name, phone)) AS b, MAX(DISTINCT name) AS c FROM contact;
= a | b | c
= 1 | 1 | Bo
CREATE TABLE `max` (a INT, b INT, KEY `min` (a, b));
= rows 0
INSERT INTO `max`(a, b) VALUES (1, 2);
= rows 1

# A CHECK must be a condition.
CREATE TABLE stock (amount INT, CHECK (amount + 1));
= error 3812 HY000: An expression of non-boolean type specified to a check constraint 'stock_chk_1'.
CREATE TABLE stock (amount INT CHECK (amount) NOT ENFORCED);
= error 3812 HY000: An expression of non-boolean type specified to a check constraint 'stock_chk_1'.
ALTER TABLE contact ADD CHECK (LENGTH(name));
= error 3812 HY000: An expression of non-boolean type specified to a check constraint 'contact_chk_1'.
ALTER TABLE contact ADD CHECK (IF(phone, TRUE, FALSE));
= error 3812 HY000: An expression of non-boolean type specified to a check constraint 'contact_chk_1'.
CREATE TABLE stock (s CHAR(9), j JSON, CHECK (TRUE), CHECK (ISNULL(s)), CHECK (JSON_CONTAINS(j, '1')), CHECK (IS_UUID(s)), CHECK (1 MEMBER OF (j)), CHECK (s NOT REGEXP 'a'));
= rows 0
