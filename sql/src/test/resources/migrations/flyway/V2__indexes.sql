ALTER TABLE author ADD UNIQUE (name);
CREATE FULLTEXT INDEX words ON post (body);
