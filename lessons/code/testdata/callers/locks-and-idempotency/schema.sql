CREATE TABLE invoices (id TEXT PRIMARY KEY, status TEXT);
INSERT INTO invoices VALUES ('42', 'unpaid');
CREATE TABLE payments (
  id TEXT PRIMARY KEY, invoice_id TEXT NOT NULL, cents INTEGER NOT NULL,
  status TEXT NOT NULL DEFAULT 'pending', created_ms BIGINT NOT NULL);
CREATE UNIQUE INDEX one_payment ON payments (invoice_id) WHERE status <> 'declined';
