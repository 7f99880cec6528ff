"""Measures what an input costs a program, and judges how that grows with the input's size.

Virtual machines count no instructions, so processor time stands in for them.
"""
import concurrent.futures
import dataclasses
import multiprocessing
import os
import pathlib
import re
import subprocess
import time
import unittest
import zlib

LONG = 'SYMBOLON_LONG_TESTS' in os.environ
SIZES = (39_000, 390_000, 3_900_000)  # The largest one fits a request.
MOST_GROWTH = 15
NOISE_SECONDS, NOISE_MIB = 0.05, 20
MOST_SECONDS, MOST_MIB = 20, 1024
SECONDS_OF_REFUSAL, MIB_OF_REFUSAL = 1, 100
SLOWNESS = 1 if LONG else 4  # The sample must also pass on a slow and busy machine. It judges growth alike.
SHARE_IN_SAMPLE = 60


@dataclasses.dataclass
class Cost:
    seconds: float
    mib: float
    is_refused: bool
    said: str
    has_failed: bool = False  # It has crashed, or has no clear error.
    usual_seconds: float = 0  # A command needs these for an ordinary file, such as to start or to derive a key.

    def __str__(self):
        return f'{self.seconds:.2f} s and {self.mib:.0f} MiB'


def of_call(pid, call):
    """`call` asks the server `pid`. It returns whether that has refused, what it has said, and whether it has failed."""
    process = pathlib.Path('/proc', str(pid))

    def peak_mib():
        return int(re.search(r'VmHWM:\s*(\d+)', (process / 'status').read_text())[1]) / 1024

    def seconds():
        return time.clock_gettime(~pid << 3 | 2)  # as clock_getcpuclockid(3) gives it
    (process / 'clear_refs').write_text('5')  # This resets the peak.
    before = seconds(), peak_mib()
    outcome = call()
    return Cost(seconds() - before[0], peak_mib() - before[1], *outcome)


def run(command, folder):
    limits = ['prlimit', f'--cpu={MOST_SECONDS + 1}', f'--data={4 * MOST_MIB << 20}']
    with subprocess.Popen([*limits, *command], cwd=folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as process:
        said = process.stdout.read(1000)
        while more := process.stdout.read(1 << 16):
            said = said[:1000] + more[-1000:]
        _, status, used = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return process.returncode, said.decode(errors='replace'), used.ru_utime + used.ru_stime, used.ru_maxrss / 1024


def starter():
    """A child's peak of memory includes its parent's, so a small process must start the commands."""
    return concurrent.futures.ProcessPoolExecutor(1, multiprocessing.get_context('spawn'))


def faults_of(small, large):
    if large.has_failed or 'error in this program' in large.said:
        yield f'fails: {large.said[-300:]!r}'
    most = (SECONDS_OF_REFUSAL, MIB_OF_REFUSAL) if large.is_refused else (MOST_SECONDS, MOST_MIB)
    if large.seconds - large.usual_seconds > SLOWNESS * most[0] or large.mib > most[1]:
        yield f'{"is refused for" if large.is_refused else "costs"} {large}: {large.said[-150:]!r}'
    if small and (large.seconds > MOST_GROWTH * small.seconds + NOISE_SECONDS
                  or large.mib > MOST_GROWTH * (max(small.mib, 0) + NOISE_MIB)):
        yield f'grows from {small} to {large}'


class CostTest(unittest.TestCase):
    def judge(self, where, cases, measure):
        """`measure` gives the Cost of an input. Without scripts/long-tests, a fixed sample of the cases runs."""
        for name, make in cases:
            if not LONG and self.judged and zlib.crc32(f'{where} {name}'.encode()) % SHARE_IN_SAMPLE != 0:
                continue
            self.judged += 1
            # A server's periodic work, or a busy machine, may inflate one measurement.
            faults = self.faults_of_case(make, measure) and self.faults_of_case(make, measure)
            with self.subTest(f'{where}: {name}'):
                self.assertFalse(faults)

    @staticmethod
    def faults_of_case(make, measure):
        before = None
        for size in SIZES:
            cost = measure(make(size))
            if faults := [f'{size} bytes: {fault}' for fault in faults_of(before, cost)]:
                return faults
            # Even growth with the square of the size would leave the next size within the limits of a refusal.
            if (before and cost.seconds - before.seconds < SECONDS_OF_REFUSAL / 100
                    and cost.mib - before.mib < MIB_OF_REFUSAL / 100):
                break
            before = cost
        return []

    def setUp(self):
        self.judged = 0

    def tearDown(self):
        print(f'{self.id()}: {self.judged} cases')
        self.assertGreater(self.judged, 0)
