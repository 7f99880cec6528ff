"""Shows papers at posts, and judges the verdicts by what an officer expects."""
import collections
import concurrent.futures
import json
import time

MINUTE = 60  # seconds; by default, no green status is older
KNOWN_WITHIN = 90  # seconds, after which every post must know of a change: the promised minute, and slack for a busy machine
PAUSE = 1  # seconds between two checks
COLOURS = {'verified': 'green', 'number_matches': 'green', 'one': 'green',
           'not_verified': 'red', 'not_valid': 'red', 'not_found': 'red', 'nobody': 'red'}
# These verdicts are `too_old`, too. But the post knows of a change, and no voter can say what that means for the paper.
KNOWN_CHANGES = 'its status list lacks a change', 'it has since been revoked or corrected'

Check = collections.namedtuple('Check', 'post front paper way')
# `amber` names the ways of showing a paper for which an amber verdict is excused, unless that is for its age.
Situation = collections.namedtuple('Situation', 'name amber has_majority', defaults=((), True))


def colour_of(said):
    if said.get('in_doubt') or said.get('inDoubt'):
        return 'amber'
    answer = said.get('found') or (said.get('people') or [said])[0].get('answer', '')
    return COLOURS.get(answer.lower().removeprefix('answer_'), 'amber')


def is_amber_for_age(said):
    text = json.dumps(said)
    is_too_old = 'too_old' in text or 'no newer one could be had' in text  # A list's report has only these words.
    return colour_of(said) == 'amber' and is_too_old and not any(words in text for words in KNOWN_CHANGES)


def wrong_with(situation, check, said, seconds):
    """Returns what an officer would complain of, or None. The check has begun `seconds` after the paper's last change."""
    fate, way, colour = check.paper.fate, check.way, colour_of(said)
    is_known, is_default = seconds >= KNOWN_WITHIN, not check.post.accepts_old_status
    if fate == 'revoke' and colour == 'green' and seconds > (MINUTE if is_default else KNOWN_WITHIN):
        return 'a revoked paper is accepted'
    if is_default and situation.has_majority and is_amber_for_age(said):
        return 'a paper is amber for its age while a majority answers'
    is_excused = not is_known or way in situation.amber or not situation.has_majority
    if fate == 'revoke':
        return 'a revoked paper is not red' if colour == 'amber' and not is_excused else None
    # A look-up may miss a record for a moment, and a suspension may linger.
    if not is_known and (fate == 'reinstate' or (fate == 'new' and way in ('list', 'lookup'))):
        return None
    if colour == 'red':
        return 'a good paper is red'
    return 'a good paper is not green' if colour == 'amber' and not is_excused else None


class Judge:
    def __init__(self, rng):
        self.rng, self.problems, self.counts = rng, collections.Counter(), collections.Counter()
        self.latest_green = 0  # seconds after a revocation, at a post with default settings

    def check(self, situation, check):
        post, front, paper, way = check
        began = time.monotonic()
        said = post.ask(front, paper, way)
        colour, seconds = colour_of(said), began - paper.changed
        if wrong := wrong_with(situation, check, said, seconds):
            self.problems[f'{situation.name}: {wrong}: {way}, {post.lists}'] += 1
            print(f'PROBLEM: {situation.name}: {wrong}: {way} of {paper.office.node} ({paper.fate}, {seconds:.0f} s ago), by '
                  f'{front} at {post.node}, {post.lists}, in {time.monotonic() - began:.1f} s: {json.dumps(said)[:900]}',
                  flush=True)
        if (colour, paper.fate, post.accepts_old_status) == ('green', 'revoke', False):
            self.latest_green = max(self.latest_green, seconds)
        self.counts['amber for age' if is_amber_for_age(said) else colour] += 1
        return colour

    def check_all(self, situation, checks):
        with concurrent.futures.ThreadPoolExecutor(8) as pool:  # Many wait for a node that does not answer.
            list(pool.map(lambda one: self.check(situation, one), checks))

    def watch(self, situation, checks):
        """Makes random checks. After a minute it checks every revoked paper, and every paper once all changes must be known."""
        began, revoked = time.monotonic(), [one for one in checks if one.paper.fate == 'revoke']
        for seconds, due in (MINUTE, revoked), (KNOWN_WITHIN, checks):
            while time.monotonic() < began + seconds:
                self.check(situation, self.rng.choice(checks))
                time.sleep(PAUSE)
            self.check_all(situation, due)

    def await_true_colours(self, name, checks):
        """After a fault has ended, amber is excused only for as long as a change may be unknown."""
        end = time.monotonic() + KNOWN_WITHIN
        for one in checks:
            while time.monotonic() < end and self.check(Situation(name, amber=[one.way]), one) == 'amber':
                time.sleep(PAUSE)
            if time.monotonic() >= end:
                self.check(Situation(name), one)
