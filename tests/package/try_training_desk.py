"""Starts the training desk of the image `symbolon` as compose.yaml does, and verifies a certificate that it has printed.

compile_in_container runs this in namespaces of its own.
"""
import subprocess
import tempfile

from in_guest import TrainingDesk, shell

NOTICE = '/usr/share/doc/symbolon-node/embedded/librocksdb-dev/copyright'


def verify_a_certificate(desk: TrainingDesk) -> None:
    with tempfile.TemporaryDirectory() as folder:
        verdict = desk.verify(desk.print_certificate(folder))
    assert (verdict['reason'], verdict['attributes']['family_name_latin']) == ('accepted', 'JAIDEE'), verdict


def main() -> None:
    shell('ip link set lo up')
    container = shell('buildah from --pull-never symbolon')
    inside = f'buildah run --isolation chroot {container} --'
    assert 'Facebook' in shell(f'{inside} cat {NOTICE}'), 'the image lacks the notices'
    with tempfile.NamedTemporaryFile('r') as log:
        subprocess.Popen(f'{inside} /usr/share/symbolon/training-desk 8440 >{log.name} 2>&1', shell=True)
        try:
            verify_a_certificate(TrainingDesk(f'cat {log.name}'))
        except Exception:
            print(log.read())
            raise
    print('The training desk has verified its certificate.')


if __name__ == '__main__':
    main()
