# Spatial functions over tables, and the tables that describe reference systems.
CREATE TABLE shop (id INT PRIMARY KEY, place POINT NOT NULL);
= rows 0
INSERT INTO shop VALUES (1, POINT(13.40, 52.52)), (2, POINT(9.99, 53.55));
= rows 2
SELECT id, ROUND(ST_Distance_Sphere(place, POINT(13.06, 52.39))) AS metres FROM shop ORDER BY metres;
= id | metres
= 1 | 27198
= 2 | 242665
CREATE TABLE feature (id INT PRIMARY KEY, shape GEOMETRY NOT NULL SRID 0, SPATIAL KEY (shape));
= rows 0
INSERT INTO feature VALUES (1, POINT(2, 2)), (2, POINT(9, 9)), (3, ST_GeomFromText('LINESTRING(4 4, 8 8)')), (4, POINT(2, 2));
= rows 4
SELECT id FROM feature WHERE MBRIntersects(ST_GeomFromText('POLYGON((0 0, 5 0, 5 5, 0 5, 0 0))'), shape) ORDER BY id;
= id
= 1
= 3
= 4
SELECT a.id, b.id FROM feature a JOIN feature b ON ST_Distance(a.shape, b.shape) < 2 AND a.id < b.id ORDER BY 1, 2;
= id | id
= 1 | 4
= 2 | 3
SELECT ST_AsGeoJSON(ST_GeomFromText('LINESTRING(1 2, 3 4)')) a;
= a
= {"type": "LineString", "coordinates": [[1.0, 2.0], [3.0, 4.0]]}
SELECT JSON_OBJECT('type', 'Feature', 'geometry', shape) a FROM feature WHERE id = 3;
= a
= {"type": "Feature", "geometry": {"type": "LineString", "coordinates": [[4.0, 4.0], [8.0, 8.0]]}}
SELECT ST_AsText(LineString(POINT(0, 0), POINT(1.5, 2))) a;
= a
= LINESTRING(0 0,1.5 2)
# ST_Collect.
SELECT ST_AsText(ST_Collect(shape)) a FROM feature;
= a
= GEOMETRYCOLLECTION(POINT(2 2),POINT(9 9),LINESTRING(4 4,8 8),POINT(2 2))
SELECT ST_AsText(ST_Collect(DISTINCT shape)) a FROM feature WHERE id IN (1, 4);
= a
= MULTIPOINT((2 2))
SELECT ST_Dimension(shape) d, ST_AsText(ST_Collect(shape)) a FROM feature GROUP BY d ORDER BY d;
= d | a
= 0 | MULTIPOINT((2 2),(9 9),(2 2))
= 1 | MULTILINESTRING((4 4,8 8))
SELECT id, ST_AsText(ST_Collect(shape) OVER (ORDER BY id ROWS 1 PRECEDING)) a FROM feature ORDER BY id;
= id | a
= 1 | MULTIPOINT((2 2))
= 2 | MULTIPOINT((2 2),(9 9))
= 3 | GEOMETRYCOLLECTION(POINT(9 9),LINESTRING(4 4,8 8))
= 4 | GEOMETRYCOLLECTION(LINESTRING(4 4,8 8),POINT(2 2))
SELECT ST_Collect(shape) a FROM feature WHERE id = 0;
= a
= NULL
SELECT ST_Collect(IF(id = 1, shape, ST_SRID(shape, 3857))) a FROM feature;
= error 4034 22S05: Arguments to function st_collect contains geometries with different SRIDs: 0 and 3857. All geometries must have the same SRID.
# Stored expressions.
CREATE TABLE parcel (id INT PRIMARY KEY, outline POLYGON CHECK (ST_IsValid(outline)), size DOUBLE AS (ST_Area(outline)) STORED,
    edge LINESTRING AS (CAST(outline AS LINESTRING)), location POINT SRID 25832);
= rows 0
INSERT INTO parcel (id, outline) VALUES (1, ST_GeomFromText('POLYGON((0 0,4 0,4 4,0 0))'));
= rows 1
INSERT INTO parcel (id, outline) VALUES (2, ST_GeomFromText('POLYGON((0 0,2 2,2 0,0 2,0 0))'));
= error 3819 HY000: Check constraint 'parcel_chk_1' is violated.
CREATE VIEW corners AS SELECT size, ST_AsText(CAST(edge AS MULTIPOINT)) points FROM parcel;
= rows 0
SELECT * FROM corners;
= size | points
= 8 | MULTIPOINT((0 0),(4 0),(4 4),(0 0))
# Reference systems and units.
SELECT SRS_ID, SRS_NAME FROM information_schema.ST_SPATIAL_REFERENCE_SYSTEMS WHERE ORGANIZATION = 'EPSG' AND ORGANIZATION_COORDSYS_ID = 4326;
= SRS_ID | SRS_NAME
= 4326 | WGS 84
SELECT * FROM information_schema.ST_SPATIAL_REFERENCE_SYSTEMS WHERE SRS_ID IN (0, 3857, 4326, 4807, 25832) ORDER BY SRS_ID;
= SRS_NAME | SRS_ID | ORGANIZATION | ORGANIZATION_COORDSYS_ID | DEFINITION | DESCRIPTION
=  | 0 | NULL | NULL |  | NULL
= WGS 84 / Pseudo-Mercator | 3857 | EPSG | 3857 | PROJCS["WGS 84 / Pseudo-Mercator",GEOGCS["WGS 84",DATUM["World Geodetic System 1984",SPHEROID["WGS 84",6378137,298.257223563,AUTHORITY["EPSG","7030"]],AUTHORITY["EPSG","6326"]],PRIMEM["Greenwich",0,AUTHORITY["EPSG","8901"]],UNIT["degree",0.017453292519943278,AUTHORITY["EPSG","9122"]],AXIS["Lat",NORTH],AXIS["Lon",EAST],AUTHORITY["EPSG","4326"]],PROJECTION["Popular Visualisation Pseudo Mercator",AUTHORITY["EPSG","1024"]],PARAMETER["Latitude of natural origin",0,AUTHORITY["EPSG","8801"]],PARAMETER["Longitude of natural origin",0,AUTHORITY["EPSG","8802"]],PARAMETER["False easting",0,AUTHORITY["EPSG","8806"]],PARAMETER["False northing",0,AUTHORITY["EPSG","8807"]],UNIT["metre",1,AUTHORITY["EPSG","9001"]],AXIS["X",EAST],AXIS["Y",NORTH],AUTHORITY["EPSG","3857"]] | NULL
= WGS 84 | 4326 | EPSG | 4326 | GEOGCS["WGS 84",DATUM["World Geodetic System 1984",SPHEROID["WGS 84",6378137,298.257223563,AUTHORITY["EPSG","7030"]],AUTHORITY["EPSG","6326"]],PRIMEM["Greenwich",0,AUTHORITY["EPSG","8901"]],UNIT["degree",0.017453292519943278,AUTHORITY["EPSG","9122"]],AXIS["Lat",NORTH],AXIS["Lon",EAST],AUTHORITY["EPSG","4326"]] | NULL
= NTF (Paris) | 4807 | EPSG | 4807 | GEOGCS["NTF (Paris)",DATUM["Nouvelle Triangulation Francaise (Paris)",SPHEROID["Clarke 1880 (IGN)",6378249.2,293.4660212936269,AUTHORITY["EPSG","7011"]],AUTHORITY["EPSG","6807"]],PRIMEM["Paris",2.5969213,AUTHORITY["EPSG","8903"]],UNIT["grad",0.01570796326794895,AUTHORITY["EPSG","9105"]],AXIS["Lat",NORTH],AXIS["Lon",EAST],AUTHORITY["EPSG","4807"]] | NULL
= ETRS89 / UTM zone 32N | 25832 | EPSG | 25832 | PROJCS["ETRS89 / UTM zone 32N",GEOGCS["ETRS89",DATUM["European Terrestrial Reference System 1989",SPHEROID["GRS 1980",6378137,298.257222101,AUTHORITY["EPSG","7019"]],TOWGS84[0,0,0,0,0,0,0],AUTHORITY["EPSG","6258"]],PRIMEM["Greenwich",0,AUTHORITY["EPSG","8901"]],UNIT["degree",0.017453292519943278,AUTHORITY["EPSG","9122"]],AXIS["Lat",NORTH],AXIS["Lon",EAST],AUTHORITY["EPSG","4258"]],PROJECTION["Transverse Mercator",AUTHORITY["EPSG","9807"]],PARAMETER["Latitude of natural origin",0,AUTHORITY["EPSG","8801"]],PARAMETER["Longitude of natural origin",9,AUTHORITY["EPSG","8802"]],PARAMETER["Scale factor at natural origin",0.9996,AUTHORITY["EPSG","8805"]],PARAMETER["False easting",500000,AUTHORITY["EPSG","8806"]],PARAMETER["False northing",0,AUTHORITY["EPSG","8807"]],UNIT["metre",1,AUTHORITY["EPSG","9001"]],AXIS["E",EAST],AXIS["N",NORTH],AUTHORITY["EPSG","25832"]] | NULL
SELECT COLUMN_NAME, SRS_NAME, SRS_ID FROM information_schema.ST_GEOMETRY_COLUMNS WHERE TABLE_SCHEMA = DATABASE() ORDER BY 1;
= COLUMN_NAME | SRS_NAME | SRS_ID
= edge | NULL | NULL
= location | ETRS89 / UTM zone 32N | 25832
= outline | NULL | NULL
= place | NULL | NULL
= shape |  | 0
SELECT COUNT(*) a FROM information_schema.ST_UNITS_OF_MEASURE;
= a
= 47
SELECT * FROM information_schema.ST_UNITS_OF_MEASURE WHERE UNIT_NAME = 'US survey foot';
= UNIT_NAME | UNIT_TYPE | CONVERSION_FACTOR | DESCRIPTION
= US survey foot | LINEAR | 0.30480060960121924 | 
# A column with an unknown SRID, as earlier releases have stored them.
CREATE TABLE custom (p POINT SRID 999999);
differs: MySQL refuses an SRID until CREATE SPATIAL REFERENCE SYSTEM defines it
= rows 0
= warning 3548: There's no spatial reference system with SRID 999999.
INSERT INTO custom VALUES (0x3F420F000101000000000000000000F03F0000000000000040);
differs: MySQL has no such table
= rows 1
SELECT ST_GeometryType(p) b, ST_AsText(p) c, ST_X(ST_SRID(p, 0)) d FROM custom;
differs: MySQL has no such table
= b | c | d
= POINT | POINT(1 2) | 1
= warning 3565: There's no spatial reference system with SRID 999999. The axis order is unknown.
