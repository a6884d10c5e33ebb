# CHECK constraints, as Hibernate writes them for enumerations and people for rules.
CREATE TABLE orders (id BIGINT NOT NULL AUTO_INCREMENT, status TINYINT CHECK (status BETWEEN 0 AND 2), price DECIMAL(10, 2), CONSTRAINT positive CHECK (price > 0), CHECK (price < 1000 OR status IS NULL), PRIMARY KEY (id));
= rows 0
INSERT INTO orders (status, price) VALUES (1, 10), (NULL, NULL);
= rows 2, key 1
INSERT INTO orders (status, price) VALUES (3, 10);
= error 3819 HY000: Check constraint 'orders_chk_1' is violated.
INSERT INTO orders (status, price) VALUES (1, 10), (1, -1);
= error 3819 HY000: Check constraint 'positive' is violated.
SELECT status, price FROM orders ORDER BY id;
= status | price
= 1 | 10.00
= NULL | NULL
UPDATE orders SET price = price - 10;
= error 3819 HY000: Check constraint 'positive' is violated.
UPDATE orders SET status = 2 WHERE status = 1;
= rows 1
INSERT IGNORE INTO orders (id, status, price) VALUES (10, 5, 1), (11, 0, 1);
= rows 1, key 11
= warning 3819: Check constraint 'orders_chk_1' is violated.
INSERT INTO orders (id, status, price) VALUES (11, 0, 1) ON DUPLICATE KEY UPDATE price = -5;
= error 3819 HY000: Check constraint 'positive' is violated.
REPLACE INTO orders (id, status, price) VALUES (11, 0, -3);
= error 3819 HY000: Check constraint 'positive' is violated.
SELECT id, status, price FROM orders WHERE id > 9 ORDER BY id;
= id | status | price
= 11 | 0 | 1.00
SELECT constraint_name, constraint_type FROM information_schema.table_constraints WHERE table_schema = 'checks' AND constraint_name = 'positive';
= CONSTRAINT_NAME | CONSTRAINT_TYPE
= positive | CHECK
ALTER TABLE orders ADD COLUMN kind VARCHAR(10) CHECK (kind IN ('a', 'b'));
= rows 3
INSERT INTO orders (kind) VALUES ('c');
= error 3819 HY000: Check constraint 'orders_chk_3' is violated.
ALTER TABLE orders ADD CONSTRAINT small CHECK (price < 5);
= error 3819 HY000: Check constraint 'small' is violated.
ALTER TABLE orders ADD CONSTRAINT big CHECK (price < 500);
= rows 3
INSERT INTO orders (price) VALUES (501);
= error 3819 HY000: Check constraint 'big' is violated.
ALTER TABLE orders DROP CONSTRAINT big;
= rows 0
INSERT INTO orders (price) VALUES (501);
= rows 1, key 12
ALTER TABLE orders DROP COLUMN price;
= error 3959 HY000: Check constraint 'orders_chk_2' uses column 'price', hence column cannot be dropped or renamed.
CREATE TABLE wrong (a INT, CHECK (b > 0));
differs: an unknown column is error 1054, as MySQL has it in ALTER TABLE
= error 1054 42S22: Unknown column 'b' in 'field list'
CREATE TABLE wrong (a INT, CHECK (a > nothing(1)));
differs: an unknown function is reported as such, not as disallowed
= error 1305 42000: FUNCTION checks.nothing does not exist
CREATE TABLE wrong (a INT, CONSTRAINT x CHECK (a > 0), CONSTRAINT x CHECK (a > 1));
= error 3822 HY000: Duplicate check constraint name 'x'.
CREATE TABLE copy LIKE orders;
= rows 0
INSERT INTO copy (status) VALUES (9);
= error 3819 HY000: Check constraint 'copy_chk_1' is violated.
SHOW CREATE TABLE copy;
differs: the literals of a CHECK condition are shown without their character set
= Table | Create Table
= copy | CREATE TABLE `copy` (\n  `id` bigint NOT NULL AUTO_INCREMENT,\n  `status` tinyint DEFAULT NULL,\n  `price` decimal(10,2) DEFAULT NULL,\n  `kind` varchar(10) DEFAULT NULL,\n  PRIMARY KEY (`id`),\n  CONSTRAINT `copy_chk_1` CHECK ((`status` between 0 and 2)),\n  CONSTRAINT `copy_chk_2` CHECK (((`price` < 1000) or (`status` is null))),\n  CONSTRAINT `copy_chk_3` CHECK ((`kind` in ('a','b'))),\n  CONSTRAINT `copy_chk_4` CHECK ((`price` > 0))\n) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci
CREATE TABLE rates (id INT PRIMARY KEY, factor DECIMAL(5, 2), CHECK (factor < 10));
= rows 0
INSERT INTO rates VALUES (1, 2), (2, 9);
= rows 2
UPDATE rates r JOIN orders o ON o.status = r.id SET r.factor = r.factor * 5, o.kind = 'a' WHERE r.id = 1;
= rows 0
UPDATE rates r JOIN orders o ON o.status = r.id SET r.factor = r.factor + 0.5, o.kind = 'b' WHERE r.id = 2;
= rows 2
UPDATE rates r JOIN orders o ON o.status = r.id SET r.factor = r.factor + 0.5, o.kind = 'z' WHERE r.id = 2;
= error 3819 HY000: Check constraint 'rates_chk_1' is violated.
SELECT * FROM rates ORDER BY id;
= id | factor
= 1 | 2.00
= 2 | 9.50
