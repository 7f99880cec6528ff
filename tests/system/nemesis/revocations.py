"""Measures how long a revocation takes to arrive. These are two parts of waits.py."""
import functools
import math
import statistics
import time

from papers import Office, revoke_during_outage
from posts import Post
from verdict_judge import colour_of

RED_MARK, LEDGER_MARK = 10, 15  # seconds
GIVE_UP = 75  # seconds; longer than the minute for which a status may be behind
PAUSE = 0.5  # seconds between two looks


def seconds_until(conditions):
    """Takes {name: (start, condition)}, and returns {name: seconds}. They are infinite where it has given up."""
    seconds = {}
    while len(seconds) < len(conditions):
        for name, (start, condition) in conditions.items():
            if name in seconds:
                continue
            if condition():
                seconds[name] = time.monotonic() - start
            elif time.monotonic() > start + GIVE_UP:
                seconds[name] = math.inf
        time.sleep(PAUSE)
    return seconds


def report(measure, turns, mark):
    """A turn in which it has given up is the last."""
    def text(seconds):
        return f'{seconds:.1f} s' if seconds < math.inf else f'over {GIVE_UP} s'
    results = [measure()]
    while len(results) < turns and math.inf not in results[-1].values():
        results.append(measure())
    for name in sorted(results[0]):
        times = [one[name] for one in results]
        print(f'{name}: {text(max(times))} at worst (mark {mark}); {text(statistics.median(times))} in the median')


def _is_red(post, paper, way):
    return lambda: colour_of(post.ask('service', paper, way)) == 'red'


class Revocations:
    def __init__(self, states, issuer, with_web, without_web):
        self.states, self.office, self.without_lists = states, Office.with_lists(states, issuer), Office(states, with_web)
        self.posts = Post(states, with_web, has_web=True), Post(states, without_web, has_web=False)

    def until_red(self):
        """The posts see each paper green just before its revocation, which is the worst case for their caches."""
        passport, visa = self.office.passport('revoke'), self.office.visa('revoke')
        checks = {'code': (self.posts[0], passport, 'code'), 'passport zone': (self.posts[0], passport, 'zone')}
        for name, paper, way in ('eVisa', visa, 'evisa'), ('SD-JWT', passport, 'sd-jwt'), ('other seal', passport, 'vds-nc'):
            checks |= {f'{name}, {post.lists}': (post, paper, way) for post in self.posts}
        for post, paper, way in checks.values():
            post.await_green('service', paper, way)
        for paper in visa, passport:
            self.office.act(paper, 'revoke')
        return seconds_until({f'from revocation to red, {name}': (paper.changed, _is_red(post, paper, way))
                              for name, (post, paper, way) in checks.items()})

    def until_in_ledger(self):
        papers = {'with': self.office.passport('revoke'), 'without': self.without_lists.birth('revoke')}
        revoke_during_outage(self.states, papers.values())
        seconds = seconds_until({
            f"from the quorum's return to the ledger, a waiting revocation of an office {name} lists":
            (time.monotonic(), functools.partial(self.posts[1].finds_revoked, paper)) for name, paper in papers.items()})
        self.states.await_all_well()
        return seconds
