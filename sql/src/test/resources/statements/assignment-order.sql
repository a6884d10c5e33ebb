# SELECT ... INTO assigns each variable before it evaluates the next expression.
CREATE TABLE item (id INT PRIMARY KEY, price INT, former_price INT);
= rows 0
INSERT INTO item VALUES (1, 10, 0), (2, 20, 0);
= rows 2
SET @first = 0, @second = 0;
= rows 0
SELECT price, @first + 1 INTO @first, @second FROM item WHERE id = 1;
= rows 1
SELECT @first, @second;
= @first | @second
= 10 | 11
SELECT price, (SELECT price FROM item) INTO @first, @second FROM item ORDER BY price DESC LIMIT 1;
= error 1242 21000: Subquery returns more than 1 row
SELECT @first;
= @first
= 20
CREATE PROCEDURE p() BEGIN DECLARE x, y INT DEFAULT 10; SELECT price + 10, x + 1 INTO x, y FROM item WHERE price + 0 = x AND id = 1; SET @first = x, @second = y; END;
= rows 0
CALL p();
= rows 0
SELECT @first, @second;
= @first | @second
= 20 | 21

# UPDATE assigns from left to right.
CREATE TABLE chosen (id INT PRIMARY KEY);
= rows 0
INSERT INTO chosen VALUES (1);
= rows 1
UPDATE item SET price = price + 1, former_price = price WHERE id = 2;
= rows 1
UPDATE item SET price = price + 1, former_price = price WHERE id IN (SELECT id FROM chosen);
= rows 1
SELECT * FROM item ORDER BY id;
differs: a subquery does not change the order of assignments, but MySQL runs this UPDATE as a join
= id | price | former_price
= 1 | 11 | 11
= 2 | 21 | 21
