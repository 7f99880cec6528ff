"""Every source file is formatted as .clang-format says. To mend: clang-format -i FILE."""
import pathlib
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
ROOMS = "core consensus storage api node agency proto tests".split()


def main() -> int:
    if shutil.which("clang-format") and not shutil.which("clang-format-14"):
        print("skipped: versions other than Debian 12's clang-format-14 break lines differently")
        return 77
    files = sorted(str(f) for room in ROOMS for f in (ROOT / room).rglob("*") if f.suffix in {".cc", ".h", ".proto"}
                   and "node_modules" not in f.parts and "releases" not in f.relative_to(ROOT).parts)
    assert len(files) > 500, "the source files were not found"
    return subprocess.run(["clang-format-14", "--dry-run", "--Werror", "--ferror-limit=1", *files], check=False).returncode


sys.exit(main())
