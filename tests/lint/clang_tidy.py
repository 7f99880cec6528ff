"""Runs clang-tidy on many files cheaply.

Most of its time goes into the headers of libraries. So the files of neighbouring modules are joined into a few large
translation units. A unit's findings are kept until a file that it includes changes.
All checkouts of a user share them.
"""
import collections
import concurrent.futures
import hashlib
import json
import os
import pathlib
import re
import shlex
import subprocess

CONFIG = pathlib.Path(__file__).resolve().parents[2] / '.clang-tidy'
CACHE = pathlib.Path(os.environ.get('XDG_CACHE_HOME') or pathlib.Path.home() / '.cache') / 'symbolon' / 'clang-tidy'
# What stands for the checkout's folder in the cache.
ANY_ROOT = '<checkout>'
# The first version whose checks do not walk through system headers.
VERSION = 22
PROGRAM = f'clang-tidy-{VERSION}'
# This allocator and its huge pages save clang time, as in the build.
ENVIRONMENT = {**os.environ, 'LD_PRELOAD': 'libjemalloc.so.2', 'MALLOC_CONF': 'thp:always,dirty_decay_ms:-1'}
# The analyzer has a budget of steps for each function. In its deep mode it spends them inside libraries, and seldom reaches the
# end of our function. So it follows only calls of small functions. In tests it does not follow methods, such as GoogleTest's.
ANALYZER = 'mode=shallow,max-nodes=2000'
ANALYZER_OF_TESTS = ANALYZER + ',ipa=basic-inlining'
FINDING = re.compile(r'^(?:(\S[^:\n]*):\d+:\d+: )?(?:warning|error): ', re.M)
COMPILE_ERROR = '[clang-diagnostic-error]'
INCLUDE = '#include "{file}"\n'
# A unit has several programs. With noexcept, a renamed main is still checked for exceptions that escape.
RENAMED_ENTRIES = '#define LLVMFuzzerTestOneInput Fuzzer{i}\n#define main(...) Main{i}(__VA_ARGS__) noexcept\n'
# A file belongs to the first unit whose pattern matches its path.
UNITS = ['tests/(office/(world|simulation)|app|bench|cli)/', 'tests/', 'agency/office/', 'agency/(?!client/|tables/)', '']


def flags_of_build(build):
    """The include directories and macros of all targets together, so that files outside the build compile too."""
    includes, macros = set(), {}
    for entry in json.loads((build / 'compile_commands.json').read_text(encoding='utf-8')):
        words = shlex.split(entry['command'])
        for word, following in zip(words, words[1:]):
            if word == '-isystem':
                includes.add(word + following)
            elif word.startswith('-I'):
                includes.add(word)
            elif word.startswith('-D') and word != '-DNDEBUG':
                # A string such as the commit's name would spoil the cache.
                macros.setdefault(word.partition('=')[0], re.sub(r'=".*"$', '="text"', word))
    return sorted(includes) + sorted(macros.values())


def units(root, files):
    """The files that are checked together, the largest unit first."""
    def size(unit):
        return sum((root / file).stat().st_size for file in unit)

    joined = collections.defaultdict(list)
    for file in files:
        joined[file if file.endswith('.c') else next(unit for unit in UNITS if re.match(unit, file))].append(file)
    return sorted(joined.values(), key=size, reverse=True)


def split_findings(output):
    """[(file, the finding with its notes)]"""
    starts = list(FINDING.finditer(output))
    ends = [start.start() for start in starts[1:]] + [len(output)]
    return [(os.path.normpath(start[1] or ''), output[start.start():end].rstrip()) for start, end in zip(starts, ends)]


class ClangTidy:
    def __init__(self, root, build, files):
        self.root = root
        self.work = build / 'lint' / 'clang-tidy'
        for folder in self.work, CACHE:
            folder.mkdir(parents=True, exist_ok=True)
        self.flags = flags_of_build(build)
        self.version = subprocess.run([PROGRAM, '--version'], check=True, capture_output=True, text=True).stdout
        self.checked = {str(root / file) for file in files}
        self.digests = {}
        for path in self.checked:  # now, so that an edit during the run is checked next time
            self.digest(path)

    def digest(self, path):
        if path not in self.digests:
            self.digests[path] = os.path.isfile(path) and hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest()
        return self.digests[path]

    def portable(self, text):
        return re.sub(rf'(^|\s|^-I|^-isystem){re.escape(str(self.root))}(?=/|$)', rf'\1{ANY_ROOT}', text)

    def output(self, unit):
        is_c = unit[0].endswith('.c')
        flags = [*self.flags, '-w', '-std=gnu23' if is_c else '-std=c++23',
                 '-Xclang', '-analyzer-config', '-Xclang', ANALYZER_OF_TESTS if unit[0].startswith('tests/') else ANALYZER]
        settings = (unit, sorted(map(self.portable, flags)), self.version, self.digest(str(CONFIG)))
        key = hashlib.sha256(repr(settings).encode()).hexdigest()[:20]
        # The analyzer looks into included source files only if the main file has this name.
        source = self.work / f'UnifiedSource-{key}{".c" if is_c else ".cc"}'
        result, depfile = CACHE / f'{key}.json', source.with_suffix('.d')
        if result.exists():
            kept = json.loads(result.read_text(encoding='utf-8'))
            if all(self.digest(path.replace(ANY_ROOT, str(self.root))) == digest for path, digest in kept['inputs'].items()):
                return kept['output'].replace(ANY_ROOT, str(self.root))

        include = INCLUDE if is_c else RENAMED_ENTRIES + INCLUDE
        source.write_text(''.join(include.format(i=i, file=self.root / file) for i, file in enumerate(unit)), encoding='utf-8')
        depfile.unlink(missing_ok=True)
        done = subprocess.run([PROGRAM, '--quiet', f'--config-file={CONFIG}', source, '--', *flags, f'-Wp,-MD,{depfile}'],
                              check=False, capture_output=True, text=True, errors='replace', env=ENVIRONMENT)
        if done.returncode != 0 and COMPILE_ERROR not in done.stdout:
            raise RuntimeError(f'clang-tidy failed on {" ".join(unit)}:\n{done.stdout}{done.stderr}')
        if depfile.exists():  # not if a header is missing
            paths = shlex.split(depfile.read_text(encoding='utf-8').replace('\\\n', ' ').partition(': ')[2])
            inputs = {self.portable(path): self.digest(path) for path in paths if path != str(source)}
            partial = result.with_suffix(f'.{os.getpid()}')
            partial.write_text(json.dumps({'inputs': inputs, 'output': self.portable(done.stdout)}), encoding='utf-8')
            partial.replace(result)
        return done.stdout

    def findings(self, unit):
        output = self.output(unit)
        if COMPILE_ERROR in output and len(unit) > 1:  # two files may use the same name
            print('clang-tidy: checking in halves, which is slower, because of', *re.findall('.*error: .*', output)[:1])
            return self.findings(unit[:len(unit) // 2]) + self.findings(unit[len(unit) // 2:])
        return [text for path, text in split_findings(output) if path in self.checked or COMPILE_ERROR in text]


def check(root, build, files):
    tidy = ClangTidy(root, build, files)
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as threads:
        found = [text for texts in threads.map(tidy.findings, units(root, files)) for text in texts]
    return list(dict.fromkeys(found))  # several units may include a header
