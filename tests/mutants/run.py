#!/usr/bin/env python3
"""Plants the known bugs one at a time and runs the detectors against each: the test of the tests.

  scripts/mutants                     all of them, each until one detector has found it
  scripts/mutants M-14                one, with every detector
  scripts/mutants --table             all of them with every detector (hours), and writes the table of tests/mutants/README.md

Programs with the bugs are built in build/mutants. Each detector runs until it has found the bug or used up its
limit (detectors.py), and says what it took: scenarios that failed, states explored, seeds run, steps that the
model judged. Before any bug, every detector must accept the product as it is. Exit code 1 when a bug gets past
all of them.
"""

import argparse
import os
import subprocess
import sys
import time

import detectors
import plant

BUILD = plant.ROOT / "build" / "mutants"
PAGE = plant.HERE / "README.md"
BEGIN, END = "<!-- table: scripts/mutants --table -->", "<!-- end of table -->"
PRODUCT = "product"  # stands for no bug at all
BUILT_TOGETHER = 16
QUICKEST_FIRST = ["proof tests", "scenarios", "lock tests", "node tests", "simulator", "storage tests", "model", "model of nodes",
                  "model of lock tests", "model with a liar", "core simulation", "explorer"]


class Detector:
    def __init__(self, name, look, program, rooms):
        self.name, self.look, self.program = name, look, program
        self.rooms = rooms  # of the product, that its program runs

    def concerns(self, bug):
        return any(name.startswith(room + "/") for name in bug.files for room in self.rooms)


ALL = [
    Detector("scenarios", detectors.scenarios, "scenario_test", ["consensus/log", "consensus/protocol", "consensus/state"]),
    Detector("explorer", detectors.explorer, "symbolon-explore", ["consensus"]),
    Detector("core simulation", detectors.core, "consensus_test", ["consensus"]),
    Detector("simulator", detectors.simulator, "symbolon-sim", ["consensus", "ledger", "storage", "node"]),
    Detector("storage tests", detectors.storage, "storage_test", ["storage"]),
    Detector("proof tests", detectors.proofs, "consensus_test", ["consensus/proofs"]),
    Detector("lock tests", detectors.locks, "consensus_test", ["consensus/locks", "consensus/protocol"]),
    Detector("node tests", detectors.nodes, "node_test", ["node"]),
    Detector("model", detectors.model, "consensus_test", ["consensus"]),
    Detector("model of nodes", detectors.model_of_nodes, "symbolon-sim", ["consensus/proofs", "node/agreement"]),
    Detector("model with a liar", detectors.model_with_a_liar, "symbolon-sim", ["consensus/locks", "consensus/protocol"]),
    Detector("model of lock tests", detectors.model_of_lock_tests, "consensus_test", ["consensus/locks", "consensus/protocol"]),
]


class Product:
    """No bug: what every detector must accept."""
    id = PRODUCT
    files = ["consensus/protocol/", "consensus/proofs/", "storage/", "node/"]


def build(bugs, chosen):
    """Only the programs."""
    ids = ";".join(bug.id for bug in plant.all_bugs())
    configured = subprocess.run(["cmake", "-S", plant.ROOT, "-B", BUILD, "-G", "Ninja", "-DCMAKE_BUILD_TYPE=Release",
                                 "-DCMAKE_CXX_FLAGS_RELEASE=-O1", "-DSYMBOLON_NODE_ONLY=ON", "-DSYMBOLON_PREFER_CLANG=ON",
                                 f"-DSYMBOLON_MUTANTS={ids}"], capture_output=True, text=True)
    if configured.returncode != 0:
        raise RuntimeError(f"cannot be configured:\n{configured.stdout}{configured.stderr}")
    targets = sorted({f"{d.program}-{bug.id}" for bug in bugs for d in chosen if d.concerns(bug)})
    if not targets:
        return
    built = subprocess.run(["cmake", "--build", BUILD, "-j", str(os.cpu_count()), "--target", *targets],
                           capture_output=True, text=True)
    if built.returncode != 0:
        raise RuntimeError(f"does not compile:\n{built.stdout[-3000:]}")


def look_for(bug, chosen):
    """By the name of each detector that runs the bug's code: what it took to find it, or None."""
    found = {}
    for detector in chosen:
        if not detector.concerns(bug):
            continue
        start = time.monotonic()
        what = found[detector.name] = detector.look(BUILD / "bin", bug.id)
        print(f"{bug.id:8} {detector.name:16} {what or '-'}  ({time.monotonic() - start:.0f} s)", flush=True)
        if bug.id == PRODUCT and what:
            raise RuntimeError(f"{detector.name} finds a bug where none is planted: {what}")
    return found


def table(bugs, results):
    lines = ["| id | bug | " + " | ".join(d.name for d in ALL) + " |", "|---" * (2 + len(ALL)) + "|"]
    for bug in bugs:
        found = results[bug.id]
        cells = [found[d.name] or "-" if d.name in found else "" for d in ALL]
        lines.append(f"| {bug.id} | {bug.title} | " + " | ".join(cells) + " |")
    return "\n".join(lines + [""] + summary(bugs, results))


def summary(bugs, results):
    def finders(bug):
        return [name for name, what in results[bug.id].items() if what]

    def listed(ids):
        return f"{len(ids)}" + (f" ({', '.join(ids)})" if ids else "")

    alone = [f"{bug.id} {finders(bug)[0]}" for bug in bugs if len(finders(bug)) == 1]
    not_random = [bug.id for bug in bugs if not {"core simulation", "simulator"} & set(finders(bug))]
    lines = [f"Of {len(bugs)} bugs, found by"]
    lines += [f"- {d.name}: {sum(d.name in finders(bug) for bug in bugs)} of the {sum(d.name in results[bug.id] for bug in bugs)} "
              "that it has looked for" for d in ALL]
    return lines + [f"- one of them alone: {listed(alone)}", f"- nothing that draws at random: {listed(not_random)}"]


def page_with(text):
    page = PAGE.read_text(encoding="utf-8")
    begin, end = page.index(BEGIN) + len(BEGIN), page.index(END)
    return f"{page[:begin]}\n\n{text}\n\n{page[end:]}"


def run(bugs, chosen):
    """What look_for says, by the ids of the bugs."""
    build([Product], chosen)
    look_for(Product, chosen)
    results = {}
    for i in range(0, len(bugs), BUILT_TOGETHER):
        group = bugs[i:i + BUILT_TOGETHER]
        build(group, chosen)
        results.update({bug.id: look_for(bug, chosen) for bug in group})
    return results


def run_until_found(bugs, chosen):
    """The same, but a detector looks only for the bugs that the quicker ones have missed."""
    results = {bug.id: {} for bug in bugs}
    for detector in sorted(chosen, key=lambda d: QUICKEST_FIRST.index(d.name)):
        left = [bug for bug in bugs if detector.concerns(bug) and not any(results[bug.id].values())]
        for bug_id, found in (run(left, [detector]) if left else {}).items():
            results[bug_id].update(found)
    return results


def main():
    parser = argparse.ArgumentParser(description="Plants known bugs and sees what finds them.")
    parser.add_argument("bugs", nargs="*", help="ids, as M-14; none: all")
    parser.add_argument("--detectors", default=",".join(d.name for d in ALL), help="some of them, ',' between")
    parser.add_argument("--table", action="store_true", help="write the table of README.md from this run")
    arguments = parser.parse_args()
    chosen = [d for d in ALL if d.name in arguments.detectors.split(",")]
    if arguments.table and (arguments.bugs or chosen != ALL):
        parser.error("--table needs all bugs and all detectors")
    try:
        bugs = [bug for bug in plant.all_bugs() if not arguments.bugs or bug.id in arguments.bugs]
        if unknown := set(arguments.bugs) - {bug.id for bug in bugs}:
            raise ValueError(f"no planted bug {' '.join(unknown)}; tests/mutants/plant.py --list names them")
        os.nice(10)
        results = (run if arguments.table or arguments.bugs else run_until_found)(bugs, chosen)
        if arguments.table:
            PAGE.write_text(page_with(table(bugs, results)), encoding="utf-8")
        survivors = [bug.id for bug in bugs if not any(results[bug.id].values())]
        if survivors:
            raise RuntimeError(f"NOT FOUND: {' '.join(survivors)}")
    except (RuntimeError, ValueError, OSError) as error:
        print(f"mutants: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
