"""Who owns each table of the vault, and who else may use it. ownership_test.py fails on any other SQL.

A store is a folder of agency/office/vault. A file that is listed by its name counts apart from its folder. Before you add a
permission, see whether the owner can do the work for you.
"""
from typing import NamedTuple


class Permission(NamedTuple):
    who: str
    tables: str
    reason: str


# The owner reads and writes its tables freely. `settings` holds values by name for all stores, through the class Settings.
OWNERS = {
    'database': 'format settings',
    'base': 'merged',
    'tasks': 'assigned print_tasks refusals refused repeats twins unprinted',
    'log': 'activity line_offices log mentions reasons revisions ties',
    'offices': 'offices',
    'records': 'causes deceased due_suspensions number_shapes retention shapeless table_suspensions',
    'sources': 'ended_numbers events publication_batches publication_events publication_numbers publications',
    'search': 'buckets record_keys runs unswept words',
    'outbox': 'confirmed_mappings kept_lists status_lists tag_limits tagging',
    'notices': 'dispatch_reissues dispatches due_comparisons notice_keys notice_matches notice_tasks notices protected_keys '
               'protected_people protected_versions typed_batches',
    'cases': 'cases',
    'staff': 'drafts keyed_acts replies sessions staff',
    'approvals': 'lapsed requests tally',
    'writing': 'batches closed_offices filings former_numbers holds owners predecessors records separators undecided unlinked '
               'written_numbers',
}

WRITERS = [
    Permission('upgrade', 'causes', 'It empties the table, to derive it anew from what a release before 0.4.0 has stored.'),
]

# Triggers that use a table of another owner. `who` is the table whose change runs them.
TRIGGERS = [
    Permission('records', 'dispatches notices refused retention twins unprinted unswept',
               'Older releases also end and erase versions, and do not know these tables.'),
    Permission('records', 'dispatch_reissues protected_versions',
               'Any release may withdraw a batch, and other versions then get its ids.'),
]

READERS = [
    Permission('database/vault_format.cc', 'owners', 'It adds an index to the table, and reads no row.'),

    Permission('tasks', 'records former_numbers', 'Refused rows and pairs are found by the numbers of versions.'),
    Permission('tasks', 'batches owners publication_batches settings',
               'One query selects the unprinted versions by office, origin and suspension, and adds their attestations.'),
    Permission('tasks', 'cases drafts', 'A refused row is matched with the case or request that has its number.'),

    Permission('log', 'records', 'A reason is kept only while its records exist, because their erasure destroys it. '
               'A new version begins with the revision of its predecessor.'),
    Permission('log', 'settings', 'The head of the log and its last line must come from one snapshot.'),

    Permission('offices', 'predecessors', 'The register of an office also covers the offices that it has succeeded.'),

    Permission('records', 'batches closed_offices filings holds owners predecessors records separators undecided unlinked '
               'written_numbers', 'It is the reading side of these tables, which only RecordWriter may change.'),
    Permission('records', 'ended_numbers publication_events publication_numbers refused settings',
               'A recovery needs the state of very many versions and numbers in few statements.'),
    Permission('records', 'revisions', 'A version is read with its revision in one query.'),
    Permission('records/read_ahead.cc', 'activity batches cases drafts due_suspensions ended_numbers filings format '
               'former_numbers holds lapsed log merged notice_tasks notices offices owners record_keys records refusals refused '
               'requests retention revisions separators settings status_lists twins undecided unlinked unswept written_numbers',
               'It prefetches the queries of other stores in one round trip, and looks at no result.'),

    Permission('sources', 'owners records', 'A publication has ranges of ids, which a join turns into visible versions.'),

    Permission('search', 'former_numbers owners records', 'A search finds versions by number, and filters them by office.'),
    Permission('search', 'batches causes notices settings',
               'One query finds those among many namesakes who have a suspension or a death.'),
    Permission('search', 'ended_numbers holds', 'A table run learns in bulk which numbers have ended without a record.'),
    Permission('search', 'separators unlinked written_numbers', 'It prefetches the query that reads a record.'),

    Permission('outbox', 'batches causes due_suspensions records unlinked',
               'What the ledger and the status lists lack is a state of these rows, and no copy of them.'),

    Permission('notices', 'batches holds', 'It walks through the batches of one record type, and counts the lost ones.'),
    Permission('notices', 'causes', 'An erasure destroys the notices for which the record is suspended.'),
    Permission('notices', 'owners records', 'Matches, dispatches and protected people are joined with their records.'),

    Permission('cases', 'records', 'A held row ends with the version that has its number.'),
    Permission('cases', 'notice_matches requests ties twins', 'One query finds all tasks that are about a record.'),
    Permission('cases', 'assigned batches dispatches notice_tasks owners publication_batches settings undecided unprinted',
               'The workloads of all offices are counted in a few statements.'),

    Permission('staff', 'records',
               'An erasure destroys the drafts that have the number of the record. A keyed act finds its version.'),
    Permission('staff', 'requests', 'The retry of a call learns whether its request for approval still waits.'),
    Permission('staff', 'merged owners predecessors', 'The rule for register numbers is fixed once an office has records.'),

    Permission('approvals', 'revisions ties', 'The log links each request to its records, and notes later acts on them.'),
    Permission('approvals', 'line_offices log reasons', 'It prefetches the query that reads a log line.'),
    Permission('approvals', 'records twins', 'It looks for requests about the possible duplicates of a record.'),

    Permission('recovery', 'batches', 'It checks whether a batch that it has noted is still pending.'),
    Permission('recovery', 'settings', 'It prefetches the query that lists settings.'),

    Permission('writing', 'causes settings', 'One query finds the versions of a batch that begin suspended.'),
    Permission('writing', 'activity cases drafts lapsed notice_tasks notices refusals refused requests retention twins',
               'Before each act, one query tells whether anything has expired.'),
    Permission('writing', 'dispatches', 'An erasure skips the notices of a vault that has none.'),

    Permission('upgrade', 'batches deceased records table_suspensions', 'It converts what older releases have stored.'),

    Permission('vault.cc', 'format log settings', 'One round trip tells whether an open vault was restored or converted.'),
]

# These work on the vault as a whole, and may read and write every table.
WHOLE_VAULT = {
    'database/schema.cc': 'It creates all tables and their triggers.',
    'maintenance': 'Merging, migrating, re-keying and checking go through the rows of all stores.',
}

# Only these and the above may have SQL into which the name of a table is put at run time.
RUN_TIME_NAMES = {
    'database/database.cc': 'It implements Database::Insert for both databases.',
    'database/postgres_link.cc': 'It implements Database::Insert with COPY.',
    'database/postgres_reads.cc': 'It looks for keywords in statements, to learn which cached results a write outdates.',
    'database/postgres_cluster.cc': 'It queries the sessions of the server.',
    'database/postgres_faults.cc': 'It queries the sessions of the server.',
    'database/fence.cc': 'It adds triggers that refuse the writes of older releases, and change no row.',
    'database/sqlite.cc': 'It adds triggers that refuse all writes to a vault that has moved, and change no row.',
}

# The files of agency/ outside the vault that may hold a connection. They may have no SQL either.
CONNECTIONS = {
    'app/admin/backups.cc': 'A vault cannot be opened while it is re-keyed, so this passes its database to FinishRekeying.',
    'app/admin/migration.cc': 'It tests that the new database answers, and unlocks a vault that is to be merged.',
    'office/publish/keys_on_disk.cc': 'It gives HashRuns a temporary file, which is no vault.',
    'office/publish/keys_on_disk.h': 'It keeps that temporary file open.',
}
