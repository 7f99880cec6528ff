"""Shows papers at posts, and judges the verdicts by what an officer expects."""
import collections
import concurrent.futures
import json
import time

from posts import colour_of

KNOWN_WITHIN = 90  # seconds, after which every post must know of a change: the promised minute, and slack for a busy machine
PAUSE = 1  # seconds between two checks

Check = collections.namedtuple('Check', 'post front paper way')


def wrong_with(paper, way, colour, began, may_be_amber):
    """Returns what an officer would complain of, or None."""
    is_known = began >= paper.changed + KNOWN_WITHIN
    if paper.fate == 'revoke':
        if is_known and colour == 'green':
            return 'a revoked paper is accepted'
        return 'a revoked paper is not red' if is_known and colour == 'amber' and not may_be_amber else None
    # A look-up may miss a record for a moment, and a suspension may linger.
    if not is_known and (paper.fate == 'reinstate' or (paper.fate == 'new' and way in ('list', 'lookup'))):
        return None
    if colour == 'red':
        return 'a good paper is red'
    return 'a good paper is not green' if is_known and colour == 'amber' and not may_be_amber else None


class Judge:
    """`amber` names the ways of showing a paper for which the situation excuses an amber verdict."""

    def __init__(self, rng):
        self.rng, self.problems, self.counts = rng, collections.Counter(), collections.Counter()

    def check(self, situation, check, amber=()):
        post, front, paper, way = check
        began = time.monotonic()
        said = post.ask(front, paper, way)
        colour = colour_of(said)
        if wrong := wrong_with(paper, way, colour, began, way in amber):
            self.problems[f'{situation}: {wrong}: {way}, {post.lists}'] += 1
            print(f'PROBLEM: {situation}: {wrong}: {way} of {paper.office.node} ({paper.fate}), by {front} at {post.node}, '
                  f'{post.lists}: {json.dumps(said)[:900]}', flush=True)
        self.counts[colour] += 1
        return colour

    def check_all(self, situation, checks, amber=()):
        with concurrent.futures.ThreadPoolExecutor(8) as pool:  # Many wait for a node that does not answer.
            list(pool.map(lambda one: self.check(situation, one, amber), checks))

    def watch(self, situation, checks, amber=()):
        """Makes random checks until all changes so far must be known, and then every check."""
        end = time.monotonic() + KNOWN_WITHIN
        while time.monotonic() < end:
            self.check(situation, self.rng.choice(checks), amber)
            time.sleep(PAUSE)
        self.check_all(situation, checks, amber)

    def await_true_colours(self, situation, checks):
        """After a fault has ended, amber is excused only for as long as a change may be unknown."""
        end = time.monotonic() + KNOWN_WITHIN
        for one in checks:
            while time.monotonic() < end and self.check(situation, one, amber=[one.way]) == 'amber':
                time.sleep(PAUSE)
            if time.monotonic() >= end:
                self.check(situation, one)
