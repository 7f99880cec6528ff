"""The tour's second network: four states found it, it withstands a liar, and one of its vaults is large."""
import itertools
import pathlib
import shutil
import subprocess

from tour_members import check_config
from workplace import KEN, PHL, THA, VOTERS, profile, read, steward, vault_version, write

from network import ROOT, write_births

FEDERATION = 'federation'
STATES = (*VOTERS, KEN)
LARGE = profile(THA, 'registrar', FEDERATION)
LARGE_TABLE = 'large/births.csv --mapping large/births.mapping.toml'
LARGE_ROWS = 10_001  # a vault is large beyond 10,000 records


def write_large_table(rows):
    """People with names of their own, so that the vault's indexes are filled."""
    table, _ = write_births(pathlib.Path('large'), 0)
    names = itertools.product(('ba', 'de', 'ki', 'lo', 'mu', 'na', 'pe', 'ri', 'so', 'tu', 'wa'), repeat=4)
    write(table, read(table) + ''.join(f'{i},2024-05-06,{(a + b).title()},{(c + d).title()},F,2023-01-02,Nan,7{i:05}\n'
                                       for i, (a, b, c, d) in zip(range(1, rows + 1), names)))


def found(t):
    def prepare(agency, address):
        return t.must(f'network prepare --agency {agency} --name "Registry {agency}" --issues birth --address {address} '
                      f'--out scratch/{agency}')['founder']

    *founders, newcomer = map(prepare, (*STATES, 'BGD-ORG'), t.addresses[10:])
    t.wrote('founder', newcomer)
    t.must(f'network found {" ".join(founders)} --origin federation.symbolon.example --out scratch/genesis')
    for agency, web in zip(STATES, t.addresses[15:]):
        t.must(f'network join scratch/{agency} --genesis scratch/genesis --yes')
        shutil.copytree(f'scratch/{agency}', FEDERATION, dirs_exist_ok=True)  # so that one command starts all nodes
        config = f'{FEDERATION}/{agency}/node/node.toml'
        write(config, f'{read(config)}\n[http]\nlisten = "{web}"\n')
    t.must(f'network up {FEDERATION}')
    subprocess.run(['tar', '--no-same-owner', '--one-top-level=scratch/format0', '-xJf', ROOT / 'tests/format0/folder.tar.xz'],
                   check=True)
    t.must(f'records import scratch/format0/credentials --statuses scratch/format0/statuses.json --keep-years 100 {LARGE}')
    pathlib.Path('large').mkdir()
    write_large_table(3)
    t.must(f'publish {LARGE_TABLE} {LARGE}')
    t.paper(1, 'large/before-tolerance', LARGE)

    operator = profile(THA, 'operator', FEDERATION)
    t.must(f'member propose tolerance 1 {operator} --out scratch/tolerance')
    for agency in VOTERS:
        t.must(f'member sign scratch/tolerance --yes {steward(agency, FEDERATION)}', 'tolerance')
    t.must(f'member submit scratch/tolerance {operator}')
    t.settle(FEDERATION)
    t.must(f'member propose admit {newcomer} {operator} --out {FEDERATION}/admission')
    t.must(f'member sign {FEDERATION}/admission --yes {steward(THA, FEDERATION)}', 'admission')
    t.wrote('admission', f'{FEDERATION}/admission')
    t.must(f'network join scratch/BGD-ORG --genesis scratch/genesis --proposal {FEDERATION}/admission --yes', 'later')
    check_config(t, 'node.toml', 'scratch/BGD-ORG/BGD-ORG/node/node.toml')


def fill(t):
    """Runs only for the stored data, after the interface is noted. One node is killed."""
    write_large_table(LARGE_ROWS)
    t.must(f'publish {LARGE_TABLE} {LARGE}')
    assert vault_version(f'{FEDERATION}/{THA}/registrar') % 100 == 3, 'the vault is not large'
    t.paper(LARGE_ROWS, 'large/valid', LARGE)
    t.paper(5000, 'large/revoked', LARGE)
    t.must(f'records revoke 5000 --yes {LARGE}')
    t.must(f'records correct 6000 --set given_name_latin=Corrected --yes {LARGE}')
    t.must(f'records erase 7000 --yes {LARGE}')
    t.settle(FEDERATION)
    t.must(f'sync {profile(PHL, "verifier", FEDERATION)} --out large/snapshot')
    t.must(f'audit {profile(THA, "auditor", FEDERATION)} --report large/report.json')
    t.kill_nodes(f'{FEDERATION}/{KEN}')
    t.must(f'network down {FEDERATION}')
