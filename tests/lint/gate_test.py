"""A new file with an error fails the linters, in each language, and an exempt file does not."""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

LINT = pathlib.Path(__file__).resolve().with_name('lint.py')
OLD_NULL = 'inline int* Nothing() { return 0; }\n'
UNQUOTED = '#!/bin/sh\necho $1\n'


class Gate(unittest.TestCase):
    def setUp(self):
        self.cache = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.begin_checkout()

    def begin_checkout(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.write({'build/compile_commands.json': json.dumps([{'command': f'c++ -I{self.root} -c any.cc'}])})
        self.write_exempt({})

    def write(self, files):
        for name, text in files.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text, encoding='utf-8')

    def write_exempt(self, files):
        self.write({**files, 'tests/lint/exempt.txt': '\n'.join(files)})

    def lint(self, *arguments, status):
        done = subprocess.run([sys.executable, LINT, '--root', self.root, '--build', self.root / 'build', *arguments],
                              check=False, capture_output=True, text=True, env={**os.environ, 'XDG_CACHE_HOME': self.cache})
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def test_each_linter_reports_new_files_and_no_exempt_ones(self):
        self.write_exempt({
            'room/exempt.h': OLD_NULL,
            'room/exempt.cc': OLD_NULL,
            'web/exempt.ts': 'export const size: number = "";\n',
            'tools/exempt.py': 'import os\n',
            'tools/exempt': UNQUOTED,
        })
        errors = {
            'room/a.cc': ('#include "room/exempt.h"\nint Divide() {\n  int zero = 0;\n  return 1 / zero;\n}\n', 'DivideZero'),
            'room/main.cc': ('int main() { throw 1; }\n', 'exception-escape'),
            'room/unused.h': ('inline int* None() { return 0; }\n', 'modernize-use-nullptr'),
            'tests/room/a_test.cc': (OLD_NULL, 'modernize-use-nullptr'),
            'tests/room/tap.c': ('int Get(int unused) { int* none = 0; return *none; }\n', 'NullDereference'),
            'tests/a_test.mjs': ('missing();\n', 'no-undef'),
            'tools/node-script': ('#!/usr/bin/env node\nmissing();\n', 'no-undef'),
            'web/loose.tsx': ('export const value: any = 1;\n', 'no-explicit-any'),
            'web/wrong.ts': ('import { size } from "./exempt";\nexport const name: string = size;\n', 'TS2322'),
            'tests/a_test.py': ('import os\n', 'F401'),
            'tools/untyped': ('#!/usr/bin/env python3\ndef same(value):\n    return value\n', 'no-untyped-def'),
            'tools/build': (UNQUOTED, 'SC2086'),
            'tests/a.sh': (UNQUOTED, 'SC2086'),
        }
        self.write({name: text for name, (text, _) in errors.items()})
        self.write({'web/tsconfig.json': '{"compilerOptions": {"lib": ["es5"], "skipLibCheck": true}}'})
        output = self.lint(status=1)
        for name, (_, rule) in errors.items():
            self.assertRegex(output, rf'{name}(\n )?[^\n]*{rule}')
        self.assertNotIn('exempt', output)
        self.assertNotIn(': clean', output)

    def test_a_change_in_an_included_header_is_seen(self):
        self.write_exempt({'base/handle.h': 'using Handle = int;\n'})
        self.write({'room/a.cc': '#include "base/handle.h"\nHandle None() { return 0; }\n'})
        self.lint('clang-tidy', status=0)
        self.write({'base/handle.h': 'using Handle = int*;\n'})
        for _ in ('checked', 'from the cache'):
            self.assertIn('modernize-use-nullptr', self.lint('clang-tidy', status=1))

    def test_checkouts_share_findings_only_about_the_same_contents(self):
        written = []
        for handle, status in ('int', 0), ('int*', 1), ('int*', 1):
            self.begin_checkout()
            self.write_exempt({'base/handle.h': f'using Handle = {handle};\n'})
            self.write({'room/a.cc': '#include "base/handle.h"\nHandle None() { return 0; }\n'})
            self.lint('clang-tidy', status=status)
            result, = self.cache.rglob('*.json')
            written.append(result.stat().st_mtime_ns)
        self.assertEqual(written[1], written[2], 'the same contents were checked again')

    def test_files_may_use_the_same_name_but_must_compile(self):
        self.write({'room/a.cc': 'static int count = 1;\n', 'room/b.cc': 'static int count = 2;\n'})
        self.lint('clang-tidy', status=0)
        self.write({'room/b.cc': '#include "room/missing.h"\n'})
        self.assertIn("'room/missing.h' file not found", self.lint('clang-tidy', status=1))

    def test_a_moved_file_stays_exempt_once_the_list_follows(self):
        self.write_exempt({'old/tool': UNQUOTED})
        (self.root / 'old').rename(self.root / 'new')
        self.assertIn('scripts/lint --moved old/tool', self.lint('shellcheck', status=1))
        self.lint('--moved', 'old', 'elsewhere', status=1)
        self.lint('--moved', 'old', 'new', status=0)
        self.lint('shellcheck', status=0)


if __name__ == '__main__':
    unittest.main()
