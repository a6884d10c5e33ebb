CREATE TABLE author (id INT AUTO_INCREMENT PRIMARY KEY, name VARCHAR(40) NOT NULL);
CREATE TABLE post (author_id INT, body TEXT, FOREIGN KEY (author_id) REFERENCES author (id));
INSERT INTO author (name) VALUES ('Ada'), ('Ada');
INSERT INTO post VALUES (1, 'A garden in winter'), (1, 'Baking bread');
