"""Unattended jobs that verify under unusual conditions. They come last, because they end nodes, and need 0.5.0."""
import pathlib
import struct

import jobs
import register
from register import Row
from workplace import KEN, THA, write

from chip_test import ChipMaker, openssl, tlv
from network import SAMPLES

OFFLINE = '--offline --trust new/post.json'


def verify(night, line, **env):
    """Returns the exit code and the last object. Release 0.5.0 lacks some options, and then prints none."""
    usual = night.env
    night.env = usual | env
    done = night.ask(f'verify {line}')
    night.env = usual
    return done.code, done.json if done.objects else {}


def certificate_with_passport(night):
    night.must(f'records export L0 --out credential.json {jobs.OFFICE}')
    night.must('present credential.json --disclose family_name_latin,given_name_latin,birth_date,sex --out L0.paper')
    write('L0.zone', Row('P4001', 'Araya', 'P', born='2024-05-06').zone)
    code, _ = verify(night, f'L0.paper --passport L0.zone {jobs.POST}')
    night.note('certificate_as_visa', {'exit': code})


def slow_clock(night):
    """It checks the eVisa of jobs_register.py two days before its signer was made."""
    night.must(f'member trust --out new/post.json {register.POST}')
    clock = pathlib.Path('new/slow-clock').resolve()
    clock.write_bytes(struct.pack('q', night.ahead_ns - 2 * 86400 * 10**9))
    code, _ = verify(night, f'evisa.seal --passport passport.txt {OFFLINE}', SYMBOLON_TEST_WALL_CLOCK=str(clock))
    night.note('slow_clock', {'exit': code}, expected={'exit': 4})


def cut_response(night):
    chip, challenge = ChipMaker(), bytes(range(8))
    chip.folder = pathlib.Path('new')
    for name in 'signer', 'chip':
        chip.certify(name)
    openssl('pkey', '-in', 'new/chip.key', '-pubout', '-outform', 'DER', '-out', 'new/public')
    openssl('dgst', '-sha256', '-sign', 'new/chip.key', '-out', 'new/response', chip.file('challenge', challenge))
    dg1 = b'\x61\x5b\x5f\x1f\x58' + Row('P4002', 'Banda', 'P').zone.replace('\n', '').encode()
    dg15 = tlv('6f', pathlib.Path('new/public').read_bytes())
    files = f'--chip {chip.file("dg1", dg1)} --dg15 {chip.file("dg15", dg15)} --sod {chip.file("sod", chip.sign(dg1, dg15=dg15))}'
    response = pathlib.Path('new/response').read_bytes()[:40]
    code, said = verify(night, f'{files} --challenge {challenge.hex()} --response {response.hex()} {OFFLINE}')
    night.note('cut_response', {'exit': code, 'copy': said.get('chip', {}).get('copy')}, expected={'exit': 3, 'copy': 'withheld'})


def failing_reader(night):
    write('new/broken/node', '#!/bin/sh\nexit 1\n', 0o755)
    path = f'{pathlib.Path("new/broken").resolve()}:{night.env["PATH"]}'
    code, said = verify(night, f'{SAMPLES / "seals/visa.png"} {OFFLINE}', PATH=path)
    night.note('failing_reader', {'exit': code, 'reason': said.get('reason')}, expected={'exit': 3, 'reason': 'reader_failed'})


def only_the_issuers_node(night):
    night.must(f'records export X9007001 --out credential.json {jobs.WITH_OFFICES}')
    night.must(f'present credential.json --disclose birth_date --offline --out X9007001.paper {jobs.WITH_OFFICES}')
    night.must(f'records revoke X9007001 --ground lost --yes {jobs.WITH_OFFICES}')
    night.settle()
    for agency in KEN, THA:
        night.kill_nodes(f'network/{agency}')
    code, said = verify(night, f'X9007001.paper {jobs.POST}')
    night.note('only_the_issuers_node', {'exit': code, 'by_snapshot': said.get('by_snapshot', False)},
               expected={'exit': 1, 'by_snapshot': True})


JOBS = [certificate_with_passport, slow_clock, cut_response, failing_reader, only_the_issuers_node]
