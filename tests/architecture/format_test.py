"""Every source file is formatted as .clang-format says. To mend: clang-format -i FILE."""
import pathlib
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
ROOMS = "core consensus storage api node agency proto tests".split()


def main() -> int:
    files = sorted(str(f) for room in ROOMS for f in (ROOT / room).rglob("*") if f.suffix in {".cc", ".h", ".proto"}
                   and "node_modules" not in f.parts and "releases" not in f.relative_to(ROOT).parts)
    assert len(files) > 500, "the source files were not found"
    return subprocess.run(["clang-format", "--dry-run", "--Werror", "--ferror-limit=1", *files], check=False).returncode


sys.exit(main())
