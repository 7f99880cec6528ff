#!/usr/bin/env python3
"""Measures how long people wait across borders, and how long a revocation takes to arrive (tests/bench/README.md)."""
import argparse
import contextlib
import functools
import statistics
import time

import revocations
import states as five
from states import must, symbolon

ROUND_TRIP = 0.2  # seconds


class Waits:
    def __init__(self, states, turns):
        self.states, self.turns = states, turns
        self.home, self.issuer, self.silent, self.far = (node for node in states.nodes if node != states.leader())
        self.post = '--profile', states.profile(self.home, 'verifier')

    @contextlib.contextmanager
    def apart(self):
        for node in self.states.nodes:
            self.states.links.delay(node.number, 500 * ROUND_TRIP, 0)
        time.sleep(3)  # TCP has to learn the new round trip.
        yield
        for node in self.states.nodes:
            self.states.links.hasten(node.number)
        time.sleep(3)

    def seconds(self, work, place=None, prepare=lambda: None):
        """The median. The first turn is not counted."""
        times = []
        for _ in range(self.turns + 1):
            prepare()
            with self.states.links.entered((place or self.home).number):
                began = time.monotonic()
                work()
                times.append(time.monotonic() - began)
        return statistics.median(times[1:])

    def round_trips(self, what, mark, *measure):
        near = self.seconds(*measure)
        with self.apart():
            far = self.seconds(*measure)
        print(f'{what}: {(far - near) / ROUND_TRIP:.1f} round trips (mark {mark}); {far:.2f} s, and {near:.2f} s without delay')

    def register(self):
        assert not self.states.publish(self.home, self.states.birth(self.home))['codeNeedsNetwork']

    def publish_abroad(self):
        return self.states.publish(self.issuer, self.states.birth(self.issuer))['code']

    def silent_follower(self):
        with self.apart():
            well = self.seconds(self.register)
            with self.states.cut_off(self.silent):
                unwell = self.seconds(self.register)
        print(f'a registration with one silent follower: {unwell / well:.2f} x (mark 1.2); {unwell:.2f} s against {well:.2f} s')

    def idle(self):
        self.round_trips('a registration after ten idle seconds', 6, self.register, None, lambda: time.sleep(10.5))

    def lookup(self):
        def miss():
            said = symbolon('lookup', '--issuer', self.issuer.agency, '--type', 'birth', '--purpose', 'border', *self.post,
                            'family_name=Hossain', 'given_name=Mohammed Abdul', 'birth_date=1990-02-03', 'sex=M',
                            'birth_country=BGD', 'birth_subdivision=BD-13').json
            assert (said.get('found'), said['issuers'][0]['queries']) == ('nobody', 9), said
        self.round_trips('a look-up that misses, with nine spellings', 13, miss)

    def list(self):
        records = [self.states.passport(self.issuer) for _ in range(300)]
        self.states.service(self.issuer, 'registrar').call(
            'publish-many', {'records': records, 'certificate': {'withoutPdf': True}})
        file = self.states.file(five.crew_list(one['attributes'] for one in records))
        # The ledger grows before each turn, as it would between two flights.
        self.round_trips('a list of 300 at a distant post', 15, lambda: must('travellers', file, '--yes', *self.post), self.far,
                         self.publish_abroad)

    def cut_off(self):
        old = self.publish_abroad()
        with self.states.links.entered(self.home.number):
            service = self.states.service(self.home, 'verifier')
        with self.apart(), self.states.cut_off(self.home):
            new = self.publish_abroad()
            checks = {'a new certificate, by the service': lambda: service.call('verify', {'code': new}),
                      'a new certificate, by command': lambda: symbolon('verify', self.states.file(new), *self.post).json,
                      'an old one, linearizable': lambda: service.call('verify', {'code': old, 'linearizable': True})}
            for when, pause in ('at once', 0), ('a minute later', 60):
                time.sleep(pause)
                for what, check in checks.items():
                    with self.states.links.entered(self.home.number):
                        began, said = time.monotonic(), check()
                    print(f'cut off, {when}, {what}: {time.monotonic() - began:.1f} s (mark 4); {said.get("reason")}'
                          + (', offline' if said.get('offline') else ''))

    @functools.cached_property
    def _revocations(self):
        return revocations.Revocations(self.states, self.issuer, self.far, self.silent)

    def revocation(self):
        revocations.report(self._revocations.until_red, self.turns, revocations.RED_MARK)

    def waiting_revocation(self):
        revocations.report(self._revocations.until_in_ledger, self.turns, revocations.LEDGER_MARK)


def main():
    parser = argparse.ArgumentParser(prog='scripts/bench waits', description=__doc__)
    parser.add_argument('--turns', type=int, default=5)
    parser.add_argument('--only', default='silent_follower,idle,lookup,list,cut_off,revocation,waiting_revocation',
                        help='default: %(default)s')
    options = parser.parse_args()
    with five.running() as states:
        waits = Waits(states, options.turns)
        for part in options.only.split(','):
            states.await_all_well()
            getattr(waits, part)()


if __name__ == '__main__':
    main()
