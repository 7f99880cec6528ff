#!/usr/bin/env python3
"""Judges what officers are told while nodes are unwell. Exits with 1 if a verdict is wrong, or a node cannot join."""
import argparse
import contextlib
import itertools
import math
import random
import sys
import time

import damage
import states as five
from papers import Office, revoke_during_outage
from posts import FRONTS, Post
from verdict_judge import Check, Judge

MEMBER_FAULTS = ('disk_full', 'replaced', 'frozen', 'cut_off')
ISSUER_FAULTS = ('issuer_down', 'issuer_restarted', 'issuer_replaced', 'issuer_cut_off', 'outage')
# The ways of showing a paper that may need its issuer's node. Codes and eVisas never do.
BY_LOOKUP, BY_STATUS_LIST = ('zone', 'list', 'lookup'), ('sd-jwt', 'vds-nc')


def checks_of(papers, posts):
    return [Check(post, front, paper, way) for paper in papers for way in paper.texts for front in FRONTS for post in posts]


class Run:
    def __init__(self, states, seed):
        self.states, self.rng, self.moved = states, random.Random(seed), set()
        self.judge = Judge(random.Random(seed))  # How often it draws depends on the machine's speed.
        *issuers, last = states.nodes
        self.offices = {node: Office.with_lists(states, node) for node in issuers}
        self.town = Office.added(states, self.rng.choice(issuers))
        self.without_lists = Office(states, last)  # There, no renewal of a list can send a waiting change by chance.
        for office in self.town, self.without_lists:
            office.service()  # It follows the nodes' moves.
        self.posts = {node: Post(states, node, has_web=node.number % 2 == 0) for node in states.nodes}

    def round(self, fault):
        nodes = list(self.offices)
        unwell = self.town.node if fault == 'issuer_down' else self.rng.choice(nodes)
        second, third = self.rng.sample([node for node in nodes if node != unwell], 2)
        print(f'{fault}: {unwell}', flush=True)
        if fault in MEMBER_FAULTS:
            self.unwell_member(fault, unwell, self.offices[second], self.posts[third])
        else:
            getattr(self, fault)(self.offices[unwell], self.offices[second])

    @contextlib.contextmanager
    def disk_full(self, node):
        damage.fill_disk(node.disk, 24 << 20)
        time.sleep(2)  # The node looks at its disk only now and then.
        yield
        damage.free_disk(node.disk)

    @contextlib.contextmanager
    def frozen(self, node):
        node.pause()
        yield
        node.resume()

    def cut_off(self, node):
        return self.states.cut_off(node)

    @contextlib.contextmanager
    def replaced(self, node):
        """While a node leads that has moved."""
        while (leader := five.wait_until(self.states.leader, 'a leader')) not in self.moved or leader == node:
            self.states.move(leader)
            self.moved.add(leader)
            self.states.await_all_well()
        self.states.replace(node)
        self.moved.discard(node)
        yield

    def unwell_member(self, fault, unwell, office, other_post):
        """The unwell member's post checks the papers of `office`. Its own papers are also checked at `other_post`."""
        foreign = [*map(office.passport, ('keep', 'revoke', 'correct', 'reinstate')), *map(office.visa, ('keep', 'revoke'))]
        own = [self.offices[unwell].passport('revoke'), self.offices[unwell].visa('revoke')]
        posts = self.posts[unwell], other_post
        for post in posts:
            post.sync()
        with getattr(self, fault)(unwell):
            for paper in foreign + own:
                if paper.fate != 'keep':
                    paper.office.act(paper, paper.fate)
            foreign.append(office.passport('new'))
            self.judge.watch(fault, checks_of(foreign, posts[:1]) + checks_of(own, posts), amber=BY_LOOKUP + BY_STATUS_LIST)
        self.states.await_all_well()
        for one in checks_of(foreign, posts[:1]):
            self.judge.check(f'after {fault}', one)

    def show_abroad(self, office, to_revoke):
        """Returns the checks of these papers and two valid ones, at a post with the web and at one without. All were green."""
        valid = [office.passport('keep'), office.visa('keep')]
        abroad = [post for post in self.posts.values() if post.node != office.node]
        posts = [self.rng.choice([post for post in abroad if post.has_web == has_web]) for has_web in (True, False)]
        for post in posts:
            post.sync()
        checks = [one for one in checks_of(valid + to_revoke, posts) if one.way not in BY_LOOKUP]
        for post, *what in checks:
            post.await_green(*what)
        for paper in valid:
            paper.changed = -math.inf  # The posts know it, so it must be green from the fault's first second.
        return checks

    def issuer_down(self, office, other_office):
        """The office changes nothing, so all its papers stay green. Other offices revoke, also one of its own agency."""
        unrelated = other_office.visa('revoke'), self.town.birth('revoke')
        checks = self.show_abroad(office, [])
        with self.states.down(office.node):
            for paper in unrelated:
                paper.office.act(paper, 'revoke')
            self.judge.watch('issuer_down', checks)
        self.states.await_all_well()

    @contextlib.contextmanager
    def without_service(self, fault, office):
        """Gives papers to revoke, and the checks. The service returns only afterwards, because its new list would hide faults."""
        papers = [office.passport('revoke'), office.visa('revoke')]
        checks = self.show_abroad(office, papers)
        office.end_service()
        yield papers, checks
        self.states.await_all_well()
        office.service()
        self.judge.await_true_colours(f'after {fault}', checks)

    def issuer_restarted(self, office, _):
        with self.without_service('issuer_restarted', office) as (papers, checks):
            with self.states.down(office.node):
                office.revoke_by_command(papers)
            self.judge.watch('issuer_restarted', checks, amber=BY_STATUS_LIST)

    def issuer_replaced(self, office, _):
        """The revocation is the office's first act after the replacement. All nodes are well, so nothing may be amber."""
        with self.without_service('issuer_replaced', office) as (papers, checks):
            self.states.replace(office.node)
            self.moved.discard(office.node)
            self.states.await_all_well()
            office.revoke_by_command(papers)
            self.judge.watch('issuer_replaced', checks)

    def issuer_cut_off(self, office, other_office):
        """Only posts reach the node. Its office works on the other side of the cut."""
        with self.without_service('issuer_cut_off', office) as (papers, checks), self.states.cut_off(office.node):
            with self.states.links.entered(other_office.node.number):
                office.revoke_by_command(papers)
            self.judge.watch('issuer_cut_off', checks, amber=BY_STATUS_LIST)

    def outage(self, office, other_office):
        """Three offices each revoke one paper while all nodes are down. Their services keep running, and get no further call."""
        papers = [office.passport('revoke'), other_office.visa('revoke'), self.without_lists.birth('revoke')]
        checks = self.show_abroad(office, papers)
        revoke_during_outage(self.states, papers)
        for one in checks:
            one.paper.changed = time.monotonic()  # The time counts from the quorum's return.
        self.judge.watch('outage', checks)
        self.states.await_all_well()


def main():
    parser = argparse.ArgumentParser(prog='scripts/nemesis verdicts', description=__doc__)
    parser.add_argument('--minutes', type=float, default=0, help='default: until each fault has come once')
    parser.add_argument('--seed', type=int, default=random.randrange(1 << 32))
    parser.add_argument('--faults', default=','.join(ISSUER_FAULTS + MEMBER_FAULTS), help='default: %(default)s')
    options = parser.parse_args()
    faults = options.faults.split(',')
    if unknown := set(faults) - {*ISSUER_FAULTS, *MEMBER_FAULTS}:
        parser.error(f'unknown faults: {", ".join(sorted(unknown))}')
    with five.running() as states:
        print(f'seed {options.seed}')
        run, began = Run(states, options.seed), time.monotonic()
        for done, fault in enumerate(itertools.cycle(faults)):
            if done >= len(faults) and time.monotonic() > began + 60 * options.minutes:
                break
            run.round(fault)
        print(f'{done} faults in {(time.monotonic() - began) / 60:.0f} minutes; verdicts: {dict(run.judge.counts)}')
        if run.judge.problems:
            sys.exit('\n'.join(f'{count} times: {what}' for what, count in sorted(run.judge.problems.items())))
    print('nothing is wrong')


if __name__ == '__main__':
    main()
