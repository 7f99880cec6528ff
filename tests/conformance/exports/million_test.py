"""Both auditors accept a million attestations in full batches, the second one within 1 GiB of address space."""
import concurrent.futures
import json
import os
import pathlib
import random
import resource
import subprocess
import sys
import tempfile
import unittest

import auditors
from generator.drafts import batch, change, status
from generator.ledger import Ledger

BATCHES, BATCH_SIZE = 245, 4096
MOST_BYTES = 1 << 30


def write_export(folder):
    rng, ledger = random.Random(1), Ledger()
    for number in range(BATCHES):
        commitments = [rng.randbytes(32) for _ in range(BATCH_SIZE)]
        tags = [[{'profile': 1, 'tag': rng.randbytes(32)}] for _ in range(BATCH_SIZE)]
        ledger.accept(batch(BATCH_SIZE, commitments=commitments, tags=tags), status(change(number * BATCH_SIZE + number)))
    auditors.write_files(folder / 'export', ledger.export())
    (folder / 'trust.json').write_bytes(ledger.trust())


def limit_memory():
    resource.setrlimit(resource.RLIMIT_AS, (MOST_BYTES, MOST_BYTES))


class Million(unittest.TestCase):
    def test_both_auditors_accept_it(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        export, trust = folder / 'export', folder / 'trust.json'
        # A child's peak memory begins at that of its parent, so this process must stay small.
        with concurrent.futures.ProcessPoolExecutor(1) as pool:
            pool.submit(write_export, folder).result()
        first = auditors.first(export, trust)
        self.assertEqual((first.answer, first.rejected), ('sound', []), first.said)

        command = [sys.executable, auditors.SECOND_AUDITOR / 'audit.py', export, '--trust', trust, '--json']
        with subprocess.Popen(command, stdout=subprocess.PIPE, preexec_fn=limit_memory) as process:
            report = json.load(process.stdout)
            _, code, used = os.wait4(process.pid, 0)
        self.assertEqual((code, report['attestations'], report['rejected']), (0, BATCHES * BATCH_SIZE, []), report['problem'])
        print(f'\nThe second auditor took {used.ru_utime + used.ru_stime:.1f} s of processor time and {used.ru_maxrss >> 10} MiB '
              f'for {report["attestations"]:,} attestations.')


if __name__ == '__main__':
    unittest.main()
