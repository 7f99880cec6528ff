#!/usr/bin/env python3
"""The model of certificates and locks refuses a step that breaks a rule, and names that rule.

Each test goes on from a short history of node 1, once as the rule allows and once as it forbids."""

import copy
import hashlib
import json
import unittest

from lock_parts import Log
from replay import replay


def voters(count, liars=1):
    return {"voters": list(range(1, count + 1)), "learners": [], "liars": liars}


def entry(index, term, branch="a", kind="normal"):
    return [index, term, kind, branch]


def leaf(one):
    return hashlib.sha256(repr(one).encode()).hexdigest()


def end_of(entries):
    log = Log(None)
    for one in entries:
        log.append(one, leaf(one), 0, None)
    return list(log.last)


def claim(kind, entries, count=4):
    return {"kind": kind, "position": end_of(entries), "configuration": voters(count), "signature": kind}


def certificate(kind, entries, signers=(2, 3, 4)):
    return dict(claim(kind, entries), signers=signers)


A = [entry(1, 1), entry(2, 1)]
B = [entry(1, 1), entry(2, 1, "b")]
C = [entry(1, 1), entry(2, 2, "c")]
SIZE = 10


class History:
    """Lines of node 1, which follows node 2. Each line names only what changes in the state."""

    def __init__(self, liars=1):
        self.lines = [{"trace": "symbolon-consensus", "version": 1, "closed": False}]
        self.genesis = voters(4, liars)
        self.token = 0
        self.start([])

    def add(self, kind, state=None, **fields):
        self.state = dict(self.state, **(state or {}))
        self.lines.append(dict(fields, node=1, input=kind, result="ok", state=self.state))
        return self

    def start(self, log, lock=(), commit=0):
        self.state = {"term": 1, "vote": None, "role": "follower", "leader": None, "last": end_of(log)[:2], "durable": len(log),
                      "commit": commit, "applied": 0, "configuration": self.genesis, "timer": 0}
        return self.add("start", options={"election_ticks": 2, "window_bytes": 3 * SIZE}, genesis=self.genesis, log=log,
                        hard_state={"term": 1, "vote": None}, applied=0, leaves=[[leaf(one), SIZE] for one in log],
                        locks={"lock": end_of(lock)})

    def hear(self, kind, body, state=None, sender=2, **fields):
        term = dict(self.state, **(state or {}))["term"]
        return self.add("step", state, message={"from": sender, "to": 1, "term": term, "type": kind, **body}, ahead=[], **fields)

    def append(self, log, known=0, term=1, commit=0, **fields):
        new = log[known:]
        return self.hear("append_request", {"entries": new}, {"leader": 2, "term": term, "commit": commit}, appended=new,
                         after=fields.pop("after", end_of(log[:known])), leaves=[[leaf(one), SIZE] for one in new], **fields)

    def ask(self, body, state=None, **fields):
        return self.hear("sign_request", {"named": end_of([]), "held": 0, "path": [], **body}, state, **fields)

    def ack(self, log, state=None, count=4):
        return self.ask({"named": end_of(log)}, state, signed=[claim("ack", log, count)])

    def lock(self, log, signers=(2, 3, 4), **fields):
        return self.ask({"certificate": certificate("ack", log, signers)}, locks={"lock": end_of(log)}, **fields)

    def prove(self, log, commit, kind="lock"):
        proof = certificate(kind, log)
        return self.ask({"proof": proof}, {"commit": commit}, locks={"lock": end_of(log), "proof": proof})

    def take(self, append=(), now=(), after=(), **fields):
        self.token += 1
        return self.add("take_effects", token=self.token, append=append, applicable=0, messages_now=now,
                        messages_after_persist=after, **fields)

    def store(self, log, **fields):
        return self.take(log, **fields).add("persisted", token=self.token)

    def fork(self):
        return copy.deepcopy(self)


def holding(log):
    return History().append(log).store(log)


def locked_on(log):
    return holding(log).lock(log, signed=[claim("lock", log)]).store([], store_lock=end_of(log))


class LockModelTest(unittest.TestCase):
    def accepts(self, history):
        self.assertIsNone(replay(map(json.dumps, history.lines))[1])

    def refuses(self, history, rule):
        line, broken = replay(map(json.dumps, history.lines))
        self.assertIn(rule, getattr(broken, "rule", "accepted"))
        self.assertEqual(line, len(history.lines))

    def test_rule_1_only_the_current_term_is_signed(self):
        self.accepts(holding(A).ack(A))
        self.refuses(holding(A).ack(A, {"term": 2}), "rule 1: only positions of the current term")
        self.refuses(holding(A).prove(C, 0), "rule 1: no lock of a later term")

    def test_rule_1_a_signature_waits_for_the_disk(self):
        reply = [{"type": "sign_reply", "signatures": ["lock"]}]
        signed = holding(A).lock(A, signed=[claim("lock", A)])
        self.accepts(signed.fork().take(after=reply, store_lock=end_of(A)))
        self.refuses(signed.take(now=reply, store_lock=end_of(A)), "rule 1: a signature counts only when the lock")
        self.refuses(History().append(A).ack(A).take(A, now=[{"type": "sign_reply", "signatures": ["ack"]}]),
                     "rule 1: a signature counts only when its entries")

    def test_rule_2_logs_match_by_root_and_keep_this_terms_entries(self):
        self.accepts(holding(A).append(B, 1, term=2, cut=2))
        self.refuses(holding(A).append(B, 1, cut=2), "rule 2: no entry of the current term")
        self.refuses(holding(A).append(B + [entry(3, 1)], 2), "rule 2: entries follow only")

    def test_rule_3_an_ack_needs_the_position_and_the_lock(self):
        self.refuses(holding(A).ack(B), "rule 3: ACK needs the position")
        self.refuses(holding(A).prove(B, 0).ack(A), "rule 3: ACK needs the lock")

    def test_rule_4_a_certificate_of_the_leader_locks_with_its_entries(self):
        self.accepts(locked_on(A))
        self.refuses(holding(A).lock(B), "rule 4: a certificate locks only with its entries")
        self.refuses(holding(A).lock(A, sender=3), "rule 4: only a good certificate")
        self.refuses(holding(A).lock(A, signers=(2, 3, 3, 5)), "rule 4: only a good certificate")
        self.refuses(holding(A).ask({"certificate": certificate("ack", A)}), "rule 4: a higher certificate")
        self.refuses(holding(A).ask({}, signed=[claim("lock", A)]), "rule 4: LOCK is signed only after")
        self.refuses(holding(A).lock(A).take(store_lock=end_of(A)), "rule 4: a voter that has locked signs")

    def test_rule_4_a_node_that_gives_up_its_leader_may_forget_the_certificate(self):
        offered = History().ask({"certificate": certificate("ack", A)}, {"leader": 2})
        self.accepts(offered.fork().add("tick", {"leader": None}).append(A))
        self.refuses(offered.append(A), "rule 4: a higher certificate")

    def test_rule_5_only_a_commit_proof_commits(self):
        self.accepts(holding(A).prove(A, 2))
        self.refuses(holding(A).prove(A, 2, "ack"), "rule 5: a commit proof has a quorum's LOCK")
        self.refuses(holding(A).prove(B, 2), "rule 5: only a commit proof")
        self.refuses(holding(A).prove(A, 0), "rule 5: a commit proof commits")

    def test_rule_5_a_start_believes_only_what_was_committed(self):
        self.accepts(holding(A).prove(A, 2).start(A, commit=2))
        self.refuses(holding(A).prove(A, 2).start(B, commit=2), "rule 5: a start applies only")

    def test_rule_6_locked_entries_give_way_only_to_a_higher_lock(self):
        offered = locked_on(A).ask({"certificate": certificate("ack", C)}, {"term": 2})
        self.accepts(offered.fork().append(C, 1, term=2, cut=2, locks={"lock": end_of(C)}))
        self.refuses(offered.append(C, 1, term=2, cut=2), "rule 6: locked entries are cut only")
        self.refuses(locked_on(A).lock(A[:1]), "rule 6: locks only rise")

    def test_rule_7_a_full_window_takes_only_a_terms_first_entry(self):
        full = A + [entry(3, 1)]
        self.accepts(History().append(full + [entry(4, 2)], term=2))
        self.refuses(History().append(full + [entry(4, 1)]), "rule 7")

    def test_rule_7_only_a_true_path_commits(self):
        proof = certificate("lock", A)

        def shown(path):
            return holding(A[:1]).ask({"proof": proof, "held": 1, "path": path}, {"commit": 1},
                                      locks={"lock": end_of(A), "proof": proof})

        self.accepts(shown([leaf(A[1])]))
        self.accepts(holding(A[:1]).prove(A, 0).ask({"held": 1, "path": [leaf(A[1])]}, {"commit": 1}))
        for path in ([], [leaf(B[1])], [leaf(A[1])] * 2):
            self.refuses(shown(path), "rule 5: only a commit proof, or a path to one")

    def test_rule_8_votes_compare_locks(self):
        def answered(lock, granted):
            asked = locked_on(A).hear("vote_request", {"last": [9, 1], "lock": lock}, {"term": 2, "leader": None})
            return asked.take(after=[{"type": "vote_reply", "to": 2, "granted": granted}])

        self.accepts(answered([2, 1], True))
        self.accepts(answered([1, 1], False))
        self.refuses(answered([1, 1], True), "rule 8: votes compare locks")
        self.refuses(answered([2, 1], False), "rule 8: votes compare locks")

    def test_rule_8_a_candidate_holds_its_lock(self):
        self.accepts(locked_on(A).add("tick", {"role": "pre_candidate"}))
        self.refuses(holding(A).prove(B, 0).add("tick", {"role": "pre_candidate"}), "rule 8: a candidate holds")

    def test_rule_8_a_leader_yields_to_a_voters_higher_lock(self):
        def led(outranked_by, role):
            history = holding(A).add("tick", {"role": "candidate", "term": 2, "leader": None})
            history.hear("vote_reply", {"granted": True})
            history.hear("vote_reply", {"granted": True}, {"role": "leader", "leader": 1}, sender=3)
            history.hear("sign_reply", {"lock": [5, 1]}, sender=outranked_by)
            for now in ("leader", "leader", "leader", role):
                history.hear("heartbeat_reply", {}).hear("heartbeat_reply", {}, sender=3).add("tick", {"role": now})
            return history

        self.accepts(led(2, "follower"))
        self.accepts(led(5, "leader"))
        self.refuses(led(2, "leader"), "rule 8: a leader that cannot commit yields")
        self.refuses(led(5, "follower"), "rule 8: a leader yields only")

    def test_rule_9_a_step_counts_once_it_is_proved(self):
        log = [entry(1, 1, kind="configuration"), entry(2, 1, kind="configuration")]
        stepped = History().append(log[:1], configurations=[[1, voters(5)]])
        self.accepts(stepped.fork().ack(log[:1]))
        self.refuses(stepped.fork().ack(log[:1], count=5), "rule 9: a step counts once")
        self.refuses(stepped.fork().append(log, 1, configurations=[[2, voters(6)]]), "rule 9: a step is stored only")
        self.accepts(stepped.prove(log[:1], 1).append(log, 1, commit=1, configurations=[[2, voters(6)]]).ack(log, count=5))
        self.refuses(History().append(log[:1], configurations=[[1, voters(6)]]), "rule 9: a step changes one voter")

    def test_rule_10_a_voter_that_lost_entries_keeps_its_lock_and_its_branch(self):
        self.accepts(holding(A).start(A[:1]).append(A, 1).ack(A))
        self.refuses(holding(A).start(A[:1]).append(B, 1).ack(B), "rule 10: nothing is signed")
        self.accepts(locked_on(A).start(A[:1], lock=A))
        self.refuses(locked_on(A).start(A[:1]), "rule 10: a start keeps the lock")

    def test_rule_11_a_leaders_word_commits_nothing_after_the_switch(self):
        switch = [entry(1, 1, kind="configuration")]
        self.accepts(History(liars=0).append(switch, configurations=[[1, voters(4)]]).ack(switch))
        self.refuses(History(liars=0).append(switch, commit=1, configurations=[[1, voters(4)]]), "rule 11")


if __name__ == "__main__":
    unittest.main()
