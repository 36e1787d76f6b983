-- The header `x-fingerprint` of an apply; NULL without one.
ALTER TABLE operations ADD COLUMN fingerprints TEXT;
