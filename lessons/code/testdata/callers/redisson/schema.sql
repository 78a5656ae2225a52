DROP TABLE IF EXISTS stock, orders;
CREATE TABLE stock (id int PRIMARY KEY, quantity int NOT NULL, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE orders (item int, buyer text, UNIQUE (item, buyer));
INSERT INTO stock VALUES (7, 100);
