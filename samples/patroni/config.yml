# /etc/patroni/config.yml of the first of three machines (docs/operating/database.md).
# Replace the host names and both passwords. Lines marked "own" name the machine that the file is on.
# Only root and postgres may read this file.
scope: vault
name: db1  # own

# Do not change this to etcd3. With that, Patroni 3.0.2 can miss the end of a frozen primary, and a primary that wakes up can
# overwrite its successor's leader key. Version 2 of etcd's API renews that key by compare-and-swap.
etcd:
  hosts: db1.example:2379,db2.example:2379,db3.example:2379
  protocol: https
  cacert: /etc/patroni/ca.crt
  cert: /etc/patroni/tls.crt
  key: /etc/patroni/tls.key

restapi:
  listen: 0.0.0.0:8008
  connect_address: db1.example:8008  # own
  cafile: /etc/patroni/ca.crt
  certfile: /etc/patroni/tls.crt
  keyfile: /etc/patroni/tls.key
  # Anybody may read the state. A change needs a certificate.
  verify_client: optional

# From Patroni 3.1 on, patronictl takes its certificate only from here.
ctl:
  cacert: /etc/patroni/ca.crt
  certfile: /etc/patroni/tls.crt
  keyfile: /etc/patroni/tls.key

# Resets the primary's machine before its leader key expires, if Patroni hangs. Without the device, a machine is never promoted.
watchdog:
  mode: required

bootstrap:
  initdb: [data-checksums, encoding: UTF8, locale: C]
  # Patroni reads this section only at the first start. Later, use `patronictl edit-config`.
  dcs:
    # Seconds until a silent primary is replaced. Keep it above loop_wait + 2 * retry_timeout.
    ttl: 30
    loop_wait: 5
    retry_timeout: 10
    # A primary that has crashed may take this long to start again, and one that hangs to stop.
    primary_start_timeout: 30
    primary_stop_timeout: 30
    # Only a standby that has every confirmed commit is promoted.
    synchronous_mode: true
    # Without this, a primary that has lost its standbys would confirm commits alone.
    synchronous_mode_strict: true
    postgresql:
      # A former primary drops what it never confirmed, and returns as a standby.
      use_pg_rewind: true
      parameters:
        max_connections: 500
        # Commits wait this long for a frozen standby, before the other one can take its place.
        wal_sender_timeout: 10s
        wal_receiver_timeout: 10s
        # pg_rewind needs the log since the last checkpoint.
        wal_keep_size: 2GB
        # An absent standby must not fill the primary's disk. Raise this on a large disk.
        max_slot_wal_keep_size: 4GB

postgresql:
  listen: 0.0.0.0:5432
  connect_address: db1.example:5432  # own
  # Debian 12 has PostgreSQL 15, Ubuntu 24.04 has 16, and Debian 13 has 17.
  bin_dir: /usr/lib/postgresql/15/bin
  data_dir: /var/lib/postgresql/vault
  pgpass: /var/lib/postgresql/vault.pgpass
  use_unix_socket: true
  use_unix_socket_repl: true
  authentication:
    superuser: {username: postgres, password: FIRST-PASSWORD, sslmode: verify-full, sslrootcert: /etc/patroni/ca.crt}
    replication: {username: replicator, password: SECOND-PASSWORD, sslmode: verify-full, sslrootcert: /etc/patroni/ca.crt}
  basebackup:
    checkpoint: fast
  parameters:
    unix_socket_directories: /var/run/postgresql
    ssl: 'on'
    ssl_cert_file: /etc/patroni/tls.crt
    ssl_key_file: /etc/patroni/tls.key
  pg_hba:
    - local all postgres peer
    - local replication replicator scram-sha-256
    - hostssl replication replicator all scram-sha-256
    - hostssl postgres postgres,replicator all scram-sha-256
    - hostssl vault symbolon all scram-sha-256
