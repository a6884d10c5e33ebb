CREATE OR REPLACE VIEW garden_writers AS
SELECT name FROM author JOIN post ON author_id = id WHERE MATCH (body) AGAINST ('garden');
