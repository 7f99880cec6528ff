"""Which facts of a release's interface are promised, and which broken promises the changelog admits.

Both go by the names in a fact, such as ('records', 'export', '--as', 'sd-jwt') or ('verify', 'status', 'as_of').
"""
import re

# What a fact of each kind says besides names: packages, types, numbers and defaults.
PACKAGE = r'symbolon\.(service\.)?v1\.'
NO_NAMES = {
    'flag': r' (VALUE\.*|switch)( optional)?$',
    'default': r' \S+$',
    'exit': r'\d+$',
    'json': r' (boolean|number|string|list|object|parent)$',
    'setting': r' \w+$',
    'metric': r' (gauge|counter|histogram)$| by\b',
    'route': r': .*',
    'openapi': r'^service: (schema)?| is \w+$',
    'proto': rf'^{PACKAGE}| = .*',
    'rpc': rf'^/{PACKAGE}| returns',
    'served': rf'^/{PACKAGE}| beside .*',
}
# The program, the server and the method of a route, and the case of the tour.
CONTEXT = r'^symbolon\b|^file |^([a-z ]+ )?(GET|POST) (/v1/)?| \(.*?\)'
# Nodes speak this protocol only to each other, and scripts/mixed-versions guards it.
PEERS_PROTO = 'consensus.proto'


def words_in(text):
    """The service's JSON has its messages' fields in lowerCamelCase, so `headSize` counts as `head_size`."""
    return [re.sub('[A-Z]', lambda capital: '_' + capital[0].lower(), word) if word[0].islower() else word
            for word in re.findall(r'-{0,2}[A-Za-z][\w-]*', text)]


def names(fact):
    """Returns them from the widest to the narrowest. The last name of an exit code is the word "exit"."""
    kind, text = fact.split(' ', 1)
    text = re.sub(CONTEXT, ' ', re.sub(NO_NAMES.get(kind, '^$'), ' ', text).strip())
    return (*words_in(text), *['exit'] * (kind == 'exit'))


def documented(facts, source):
    """Leaves out the fields and codes that occur neither in the manual of this checkout nor in the .proto files that it names."""
    pages = [source / 'README.md', *source.glob('docs/**/*.md'),
             *(file for file in source.glob('proto/**/*.proto') if file.name != PEERS_PROTO)]
    known = {word for page in pages for word in words_in(page.read_text(encoding='utf-8'))}
    return [fact for fact in facts if not fact.startswith(('json ', 'code ', 'proto ')) or known.issuperset(names(fact))]


def announcements(changelog, released_version):
    """Returns the names in each entry under "Removed" or "Changed" that is newer than this release."""
    newer, heading, _ = changelog.partition(f'\n## {released_version} ')
    assert heading, f'the changelog has no release {released_version}'
    entries = (entry for section in re.findall(r'^### (?:Removed|Changed)\n(.*?)(?=^#|\Z)', newer, re.M | re.S)
               for entry in re.split(r'^- ', section, flags=re.M))
    return [{*words_in(' '.join(re.findall(r'`(.*?)`', entry, re.S))), *re.findall(r'\bexit', entry)} for entry in entries]


def unannounced(lost, today, announced):
    """Returns the lost facts that no entry admits.

    An entry must have a fact's first name, which is mostly its command, and the widest name that is gone. So the entry for a
    command covers its options and fields. If only a type, default or exit code has changed, it must have the last name.
    """
    present = {path[:length] for path in map(names, today) for length in range(1, len(path) + 1)}

    def is_announced(path):
        gone = next((path[length - 1] for length in range(1, len(path)) if path[:length] not in present), path[-1])
        return any({path[0], gone} <= entry for entry in announced)

    return [fact for fact in lost if not (names(fact) and is_announced(names(fact)))]
