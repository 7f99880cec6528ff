#!/usr/bin/env python3
"""Judges what officers are told while one member is unwell. Exits with 1 if a verdict is wrong, or a node cannot join."""
import argparse
import collections
import concurrent.futures
import contextlib
import dataclasses
import itertools
import json
import math
import random
import sys
import time

import damage
import states as five
from states import must, symbolon

KNOWN_WITHIN = 90  # seconds, after which every post must know of a change
COLOURS = {'verified': 'green', 'number_matches': 'green', 'one': 'green',
           'not_verified': 'red', 'not_valid': 'red', 'not_found': 'red', 'nobody': 'red'}


@dataclasses.dataclass
class Paper:
    issuer: object
    fate: str  # what its office does during the fault
    attestation: str
    attributes: dict
    texts: dict  # by the way in which it is shown
    changed: float = -math.inf  # when the office was told that it is done


def wrong_with(paper, way, colour, began, all_are_well):
    """The judge. Returns what an officer would complain of, or None."""
    is_known = began >= paper.changed + KNOWN_WITHIN
    if paper.fate == 'revoke':
        if is_known and colour == 'green':
            return 'a revoked paper is accepted'
        return 'a revoked paper is not red' if is_known and colour != 'red' and (all_are_well or way == 'code') else None
    # A look-up may miss a record for a moment, and a suspension may linger.
    if not is_known and (paper.fate == 'reinstate' or (paper.fate == 'new' and way in ('list', 'lookup'))):
        return None
    if colour == 'red':
        return 'a good paper is red'
    return 'a good paper is not green' if is_known and colour != 'green' and (all_are_well or way == 'code') else None


class Run:
    def __init__(self, states, seed):
        self.states, self.rng = states, random.Random(seed)
        self.problems, self.counts, self.moved = collections.Counter(), collections.Counter(), set()
        for node in states.nodes:
            office = states.profile(node, 'registrar')
            # No web server is there, so posts get these lists from the nodes.
            office.write_text(f'status_lists = "http://127.0.0.1:9/{node.agency}"\n' + office.read_text())
            must('signer', 'new', '--country', {'BGD': 'BD'}.get(node.agency[:3], node.agency[:2]), '--profile', office)
            states.service(node, 'verifier')

    def issue(self, node, fate):
        record = self.states.passport(node)
        reply = self.states.publish(node, record)
        attributes = record['attributes']
        texts = {'zone': attributes['mrz'], 'list': five.crew_list([attributes]), 'lookup': ''}
        paper = Paper(node, fate, reply['attestationNumber'], attributes, texts)
        if fate != 'correct':  # A correction ends the certificate, but not the passport.
            texts['code'] = reply['code']
        for form in ('sd-jwt', 'vds-nc') if fate in ('revoke', 'keep') else ():
            file = self.states.file('')
            must('records', 'export', '--attestation', paper.attestation, '--as', form, '--out', file,
                 '--profile', self.states.profile(node, 'registrar'))
            texts[form] = file.read_text()
        if fate == 'reinstate':
            self.act(paper, 'suspend')
        paper.changed = time.monotonic()
        return paper

    def act(self, paper, act):
        more = {'attributes': {'given_name': 'Jane'}, 'certificate': {'withoutPdf': True}} if act == 'correct' else {}
        self.states.service(paper.issuer, 'registrar').call(act, {'attestationNumber': paper.attestation, **more})
        paper.changed = time.monotonic()

    def ask(self, post, front, paper, way):
        text, issuer = paper.texts[way], paper.issuer.agency
        known = {name: paper.attributes[name] for name in ('issuing_state', 'document_number')}
        if front == 'service':
            route, request = {
                'list': ('check-list', five.as_request(text)),
                'lookup': ('look-up', {'issuers': [issuer], 'recordType': 'travel_document', 'by': ['document'],
                                       'purpose': 'border', 'attributes': known})}.get(way, ('verify', {'code': text}))
            return json.loads(self.states.service(post, 'verifier').ask(f'/v1/{route}', request)[1])
        file = self.states.file(text)
        command = {'list': ('travellers', file, '--yes'),
                   'lookup': ('lookup', '--issuer', issuer, '--type', 'travel_document', '--by', 'document', '--purpose',
                              'border', *map('='.join, known.items()))}.get(way, ('verify', file))
        return symbolon(*command, '--profile', self.states.profile(post, 'verifier')).json

    def check(self, fault, post, front, paper, way):
        began = time.monotonic()
        said = self.ask(post, front, paper, way)
        answer = said.get('found') or (said.get('people') or [said])[0].get('answer', '')
        is_in_doubt = said.get('in_doubt') or said.get('inDoubt')
        colour = 'amber' if is_in_doubt else COLOURS.get(answer.lower().removeprefix('answer_'), 'amber')
        if wrong := wrong_with(paper, way, colour, began, fault is None):
            self.problems[f'{fault or "healed"}: {wrong}'] += 1
            print(f'PROBLEM: {wrong}: {way} of {paper.issuer} ({paper.fate}), by {front} at {post}: {json.dumps(said)[:900]}',
                  flush=True)
        self.counts[colour] += 1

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

    def round(self, fault):
        unwell, issuer, third = self.rng.sample(self.states.nodes, 3)
        print(f'{fault}: {unwell}', flush=True)
        papers = [self.issue(issuer, fate) for fate in ('keep', 'revoke', 'correct', 'reinstate')]
        papers.append(self.issue(unwell, 'revoke'))
        for profile in (self.states.profile(post, 'verifier') for post in (unwell, third)):
            symbolon('sync', '--profile', profile, '--out', profile.parent)
        with getattr(self, fault)(unwell):
            for paper in papers[1:]:
                self.act(paper, paper.fate)
            papers.append(self.issue(issuer, 'new'))
            checks = [(post, front, paper, way) for paper in papers for way in paper.texts for front in ('command', 'service')
                      for post in (unwell, third) if post == unwell or paper.issuer == unwell]
            while time.monotonic() < papers[-1].changed + KNOWN_WITHIN:
                self.check(fault, *self.rng.choice(checks))
                time.sleep(1)
            with concurrent.futures.ThreadPoolExecutor(8) as pool:
                list(pool.map(lambda one: self.check(fault, *one), checks))
        self.states.await_all_well()
        for one in checks:
            if one[2].issuer != unwell:
                self.check(None, *one)


def main():
    parser = argparse.ArgumentParser(prog='scripts/nemesis verdicts', description=__doc__)
    parser.add_argument('--minutes', type=float, default=0, help='default: until each fault has come once')
    parser.add_argument('--seed', type=int, default=random.randrange(1 << 32))
    parser.add_argument('--faults', default='disk_full,replaced,frozen,cut_off')
    options = parser.parse_args()
    faults = options.faults.split(',')
    with five.running() as states:
        print(f'seed {options.seed}')
        run, began = Run(states, options.seed), time.monotonic()
        for done, fault in enumerate(itertools.cycle(faults)):
            if done >= len(faults) and time.monotonic() > began + 60 * options.minutes:
                break
            run.round(fault)
        print(f'{done} faults in {(time.monotonic() - began) / 60:.0f} minutes; verdicts: {dict(run.counts)}')
        if run.problems:
            sys.exit('\n'.join(f'{count} times: {what}' for what, count in run.problems.items()))
    print('nothing is wrong')


if __name__ == '__main__':
    main()
