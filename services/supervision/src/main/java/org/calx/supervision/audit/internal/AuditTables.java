package org.calx.supervision.audit.internal;

/** The audit log's migrations. */
public final class AuditTables {
    /** The tree and its checkpoints, and the entries of older releases, each in a row. */
    public static final String ROWS = """
        CREATE TABLE audit_entry (leaf BIGINT PRIMARY KEY /* clustered */, kind TEXT NOT NULL, body BYTEA NOT NULL, hash BYTEA NOT NULL);
        CREATE TABLE audit_key (kind TEXT NOT NULL, id BIGINT NOT NULL, leaf BIGINT NOT NULL, PRIMARY KEY (kind, id, leaf)) /* clustered */;
        CREATE TABLE audit_node (level INTEGER NOT NULL, place BIGINT NOT NULL, hash BYTEA NOT NULL, PRIMARY KEY (level, place)) /* clustered */;
        CREATE TABLE audit_checkpoint (size BIGINT PRIMARY KEY, note TEXT NOT NULL);
        CREATE TABLE audit_erased (account INTEGER PRIMARY KEY);
        """;

    /** The open segment in chunks, the closed ones with their place in the store or in a cold file, their index, and the keys of personal fields. */
    public static final String SEGMENTS = """
        CREATE TABLE audit_chunk (first_leaf BIGINT PRIMARY KEY /* clustered */, end_leaf BIGINT NOT NULL, body BYTEA NOT NULL);
        CREATE TABLE audit_segment (first_leaf BIGINT PRIMARY KEY /* clustered */, end_leaf BIGINT NOT NULL, max_sequence BIGINT NOT NULL,
            cold_offset BIGINT, bytes INTEGER NOT NULL);
        CREATE INDEX audit_segment_sequence ON audit_segment (max_sequence);
        CREATE TABLE audit_body (first_leaf BIGINT PRIMARY KEY /* clustered */, body BYTEA NOT NULL);
        CREATE TABLE audit_cold (first_leaf BIGINT PRIMARY KEY, end_leaf BIGINT NOT NULL, file TEXT NOT NULL);
        CREATE TABLE audit_index (kind TEXT NOT NULL, block BIGINT NOT NULL, first_leaf BIGINT NOT NULL, ids BIGINT NOT NULL,
            PRIMARY KEY (kind, block, first_leaf)) /* clustered */;
        CREATE TABLE audit_person (account INTEGER PRIMARY KEY, first_leaf BIGINT NOT NULL, secret BYTEA NOT NULL);
        """;

    private AuditTables() {}
}
