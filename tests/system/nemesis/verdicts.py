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
from verdict_judge import KNOWN_WITHIN, MINUTE, Check, Judge, Situation

MEMBER_FAULTS = ('disk_full', 'replaced', 'frozen', 'cut_off')
POST_FAULTS = ('post_cut_off', 'post_alone')
ISSUER_FAULTS = ('issuer_down', 'issuer_restarted', 'issuer_replaced', 'issuer_cut_off', 'outage')
# The ways of showing a paper that may need its issuer's node. Codes and eVisas never do.
BY_LOOKUP, BY_STATUS_LIST = ('zone', 'list', 'lookup'), ('sd-jwt', 'vds-nc')


def checks_of(papers, posts):
    return [Check(post, front, paper, way) for paper in papers for way in paper.texts for front in FRONTS for post in posts
            if front != 'desk' or way not in ('list', 'lookup')]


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
        self.posts = {node: Post(states, node, has_web=node.number % 2 == 0, accepts_old_status=node == last)
                      for node in states.nodes}
        for post in self.posts.values():
            post.open_desk()

    def round(self, fault):
        nodes = list(self.offices)
        choice = [node for node in nodes if self.posts[node].has_web] if fault in POST_FAULTS else nodes
        unwell = self.town.node if fault == 'issuer_down' else self.rng.choice(choice)
        second, third = self.rng.sample([node for node in nodes if node != unwell], 2)
        print(f'{fault}: {unwell}', flush=True)
        if fault in MEMBER_FAULTS:
            self.unwell_member(fault, unwell, self.offices[second], self.posts[third])
        elif fault in POST_FAULTS:
            self.without_majority(fault, self.posts[unwell], self.offices[second])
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
            self.judge.watch(Situation(fault, amber=BY_LOOKUP + BY_STATUS_LIST),
                             checks_of(foreign, posts[:1]) + checks_of(own, posts))
        self.states.await_all_well()
        for one in checks_of(foreign, posts[:1]):
            self.judge.check(Situation(f'after {fault}'), one)

    @contextlib.contextmanager
    def post_cut_off(self, post):
        """The post reaches only its own node, and that reaches no other."""
        others = [node for node in self.states.nodes if node != post.node]
        with self.states.cut_off(post.node), self.states.hidden_from_web(others):
            yield

    def post_alone(self, _):
        return self.states.hidden_from_web(self.states.nodes)

    def without_majority(self, fault, post, office):
        """The post has just seen all papers green. Half of them are revoked where it cannot hear of that."""
        papers = [make(fate) for make in (office.passport, office.visa) for fate in ('keep', 'revoke')]
        post.sync()
        checks = [one for one in checks_of(papers, [post]) if one.way not in BY_LOOKUP]
        for _, *what in checks:
            post.await_green(*what)
        with getattr(self, fault)(post):
            for paper in papers:
                if paper.fate == 'revoke':
                    office.act(paper, 'revoke')
            # If no node answers, a command waits for each in turn, and gives no verdict.
            self.judge.watch(Situation(fault, has_majority=False),
                             [one for one in checks if fault != 'post_alone' or one.front != 'command'])
        self.states.await_all_well()
        for _, *what in (one for one in checks if one.paper.fate == 'keep'):
            post.await_green(*what)  # Its connections need a moment to return.
        self.judge.check_all(Situation(f'after {fault}'), checks)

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
            self.judge.watch(Situation('issuer_down'), checks)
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
            self.judge.watch(Situation('issuer_restarted', amber=BY_STATUS_LIST), checks)

    def issuer_replaced(self, office, _):
        """The revocation is the office's first act after the replacement. All nodes are well, so nothing may be amber."""
        with self.without_service('issuer_replaced', office) as (papers, checks):
            self.states.replace(office.node)
            self.moved.discard(office.node)
            self.states.await_all_well()
            office.revoke_by_command(papers)
            self.judge.watch(Situation('issuer_replaced'), checks)

    def issuer_cut_off(self, office, other_office):
        """Only posts reach the node. Its office works on the other side of the cut."""
        with self.without_service('issuer_cut_off', office) as (papers, checks), self.states.cut_off(office.node):
            with self.states.links.entered(other_office.node.number):
                office.revoke_by_command(papers)
            self.judge.watch(Situation('issuer_cut_off', amber=BY_STATUS_LIST), checks)

    def outage(self, office, other_office):
        """Three offices each revoke one paper while all nodes are down. Their services keep running, and get no further call."""
        papers = [office.passport('revoke'), other_office.visa('revoke'), self.without_lists.birth('revoke')]
        checks = self.show_abroad(office, papers)
        revoke_during_outage(self.states, papers)
        # The minute counts from the revocation's entry, which may take the rest of the time in which it must be known.
        latest, post = time.monotonic() + KNOWN_WITHIN - MINUTE, self.posts[self.without_lists.node]
        for paper in papers:
            five.wait_until(lambda p=paper: time.monotonic() > latest or post.finds_revoked(p), 'the revocation')
        for one in checks:
            one.paper.changed = min(time.monotonic(), latest)
        self.judge.watch(Situation('outage'), checks)
        self.states.await_all_well()


def main():
    parser = argparse.ArgumentParser(prog='scripts/nemesis verdicts', description=__doc__)
    parser.add_argument('--minutes', type=float, default=0, help='default: until each fault has come once')
    parser.add_argument('--seed', type=int, default=random.randrange(1 << 32))
    parser.add_argument('--faults', default=','.join(POST_FAULTS + ISSUER_FAULTS + MEMBER_FAULTS), help='default: %(default)s')
    options = parser.parse_args()
    faults = options.faults.split(',')
    if unknown := set(faults) - {*POST_FAULTS, *ISSUER_FAULTS, *MEMBER_FAULTS}:
        parser.error(f'unknown faults: {", ".join(sorted(unknown))}')
    with five.running() as states:
        print(f'seed {options.seed}')
        run, began = Run(states, options.seed), time.monotonic()
        for done, fault in enumerate(itertools.cycle(faults)):
            if done >= len(faults) and time.monotonic() > began + 60 * options.minutes:
                break
            run.round(fault)
        print(f'{done} faults in {(time.monotonic() - began) / 60:.0f} minutes; verdicts: {dict(run.judge.counts)}')
        print(f'the latest green came {run.judge.latest_green:.0f} s after its revocation')
        if run.judge.problems:
            sys.exit('\n'.join(f'{count} times: {what}' for what, count in sorted(run.judge.problems.items())))
    print('nothing is wrong')


if __name__ == '__main__':
    main()
