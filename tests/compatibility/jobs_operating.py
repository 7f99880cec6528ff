"""Operators' mishaps. They are recorded from 0.6.0 on."""
import json
import pathlib
import re
import struct
import subprocess

import jobs
from workplace import KEN, THA, read, write


def full_output(night):
    with open('/dev/full', 'w') as full:
        done = subprocess.run([night.programs / 'symbolon', '--version'], stdout=full, stderr=subprocess.DEVNULL, check=False)
    night.note('full_output', {'exit': done.returncode}, expected={'exit': 3})


def two_values(night):
    write('new/twice.json', '{"birth_date": "2024-01-01", ' + json.dumps(jobs.birth('T2', 'Twice'))[1:])
    night.step('two_values', f'records add new/twice.json --type birth --check {jobs.OFFICE}', only=[], expected={'exit': 2})


def unreachable_address(night):
    night.step('unreachable_address', f'member propose address 2 0.0.0.0:4100 --out new/address {jobs.OFFICE}', only=[],
               expected={'exit': 2})


def empty_backup(night):
    folder = f'network/{THA}/registrar'
    write(f'{folder}/emptied.toml', 'vault = "emptied.vault"\n' + read(f'{folder}/client.toml'))
    write('new/empty.backup', '')
    restore = f'records restore new/empty.backup --backup-passphrase-file passphrase --profile {folder}/emptied.toml'
    night.step('empty_backup', restore, only=[], expected={'exit': 3})


def unchecked_nodes(night):
    clock, usual = pathlib.Path('new/late-clock').resolve(), night.env
    clock.write_bytes(struct.pack('q', night.ahead_ns + 2000 * 86400 * 10**9))
    night.env = usual | {'SYMBOLON_TEST_WALL_CLOCK': str(clock)}
    topics = night.ask(f'doctor {jobs.POST}').json['topics']
    night.env = usual
    night.note('unchecked_nodes', {'has_nodes': 'nodes' in topics}, expected={'has_nodes': False})


def lost_data(night):
    marker = pathlib.Path(f'network/{KEN}/node/data/DATA_LOST')
    night.kill_nodes(f'network/{KEN}')
    marker.touch()
    night.note('lost_data', {'exit': night.run(['network', 'up', 'network']).code}, expected={'exit': 3})
    marker.unlink()
    night.ask('network up network')


def empty_key_backup(night):
    pathlib.Path('new/mount').mkdir()
    night.step('empty_key_backup', 'node backup new/mount --out new/keys --passphrase-file passphrase', only=[],
               expected={'exit': 2})


def restored_lock(night):
    def new_vault(name):
        folder = f'network/{KEN}/registrar'
        write(f'{folder}/{name}.toml', f'vault = "{name}.vault"\n' + re.sub(r'(?m)^vault =.*', '', read(f'{folder}/client.toml')))
        return f'--profile {folder}/{name}.toml'

    locked, unlock = new_vault('locked'), '--passphrase-file passphrase'
    night.must(f'clerk add ana --new-passphrase-file passphrase {locked}')
    night.must(f'records passphrase --new-passphrase-file passphrase {locked}')
    night.must(f'records backup --out new/locked --backup-passphrase-file passphrase {unlock} {locked}')
    for name, given, expected in ('restored_key_file', '', None), ('restored_lock', unlock, {'exit': 2}):
        restored = new_vault(name)
        night.must(f'records restore new/locked --backup-passphrase-file passphrase {given} {restored}')
        night.step(name, f'clerk list {restored}', only=[], expected=expected)


JOBS = [full_output, two_values, unreachable_address, empty_backup, unchecked_nodes, lost_data, empty_key_backup, restored_lock]
