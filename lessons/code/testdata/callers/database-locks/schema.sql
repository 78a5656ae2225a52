CREATE TABLE invoices AS SELECT 42 AS id, false AS paid;
CREATE TABLE stock AS SELECT 7 AS id, 3 AS quantity;
CREATE TABLE orders (item int, quantity int);
