"""The classes of the vault stay small, have no friends, and keep the raw tables to themselves."""
import pathlib
import re
import unittest

AGENCY = pathlib.Path(__file__).resolve().parents[2] / 'agency'
VAULT = AGENCY / 'office/vault'
MOST_PUBLIC_METHODS = 30
# These write records. A merge needs a WritePermit too, and the functions that store causes need the raw database.
WRITERS = ('record_writer', 'restrictions.cc', 'merge.cc', 'causes', 'schema.cc')
WRITES = re.compile(r'(INTO |UPDATE |DELETE FROM |Insert\(")(records|batches|owners|holds|undecided|causes|due_suspensions)\b')


def sources(folder):
    return {path: path.read_text() for ending in ('h', 'cc') for path in folder.rglob(f'*.{ending}')
            if 'node_modules' not in path.parts}


def code_of(text):
    return re.sub(r'//.*|(?s:R"\(.*?\)")|"(\\.|[^"\\\n])*"', '', text)


def outline(code):
    """Returns the code up to its first unmatched brace, without what is inside of brackets."""
    depth, kept = 0, ''
    for letter in code:
        depth -= letter in ')}'
        if depth < 0:
            break
        kept += letter if depth == 0 else ''
        depth += letter in '({'
    return kept


def public_methods(text):
    """Counts them for each class, with overloads, constructors and the destructor."""
    code, counts = code_of(text), {}
    for head in re.finditer(r'\b(class|struct) ([\w:]+)[\w\s:]*\{', code):
        body = ('public:' if head[1] == 'struct' else '') + outline(code[head.end():])
        public = ''.join(re.findall(r'public:(.*?)(?:private:|protected:|$)', body, re.S))
        counts[head[2]] = sum(bool(re.search(r'\(\)(?!>)', member)) for member in re.split('[;}]', public))
    return counts


class VaultClasses(unittest.TestCase):
    def test_methods_are_counted(self):
        planted = '''class A final : public B { void Hidden(); public: A(int a) : a_(a) {} int Get() { return F(G()); }
            using F = std::function<void(int)>;  // Not();
            struct C { void One(); int a{}; }; void Set(int a = {}); private: void Secret(); };'''
        self.assertEqual(public_methods(planted), {'A': 3, 'C': 1})

    def test_no_class_has_too_many_public_methods(self):
        counts = [one for text in sources(VAULT).values() for one in public_methods(text).items()]
        self.assertGreater(dict(counts)['RecordWriter'], 10)
        self.assertEqual([one for one in counts if one[1] > MOST_PUBLIC_METHODS], [])

    def test_no_class_has_a_friend(self):
        self.assertEqual([path for path, text in sources(VAULT).items() if re.search(r'\bfriend\b', code_of(text))], [])

    def test_only_the_vault_uses_its_storage(self):
        raw = re.compile(r'vault_storage\.h"|[.>](storage|record_index|filings_cache|ended_numbers_filter)\(\)')
        users = [path for path, text in sources(AGENCY).items() if raw.search(text)]
        self.assertEqual({(VAULT in path.parents, path.suffix) for path in users}, {(True, '.cc')})

    def test_rekeying_knows_every_table_and_every_kind_of_sealed_value(self):
        """Re-keying itself checks the columns. It finds any sealed setting, and empties sessions and kept lists."""
        everything, listed = ''.join(sources(AGENCY).values()), (VAULT / 'maintenance/vault_columns.cc').read_text()
        tables = set(re.findall(r'CREATE TABLE (?:IF NOT EXISTS )?([a-z_]+)', everything))
        self.assertEqual([table for table in tables if not re.search(f'"{table}[":]', listed)], [])
        known = re.findall(r'As::(k\w+)', listed) + re.findall(r'SealedSetting\([^;]*?Sealed::(k\w+)', everything)
        self.assertEqual(set(re.findall(r'Sealed::(k\w+)', everything)) - set(known), {'kKeptList', 'kLogHead', 'kSession'})

    def test_only_the_writers_have_statements_that_change_records(self):
        found = [path for path, text in sources(AGENCY).items() if WRITES.search(text)]
        self.assertIn(VAULT / 'writing/record_writer.cc', found)
        self.assertEqual([path for path in found if VAULT not in path.parents or not path.name.startswith(WRITERS)], [])


if __name__ == '__main__':
    unittest.main()
