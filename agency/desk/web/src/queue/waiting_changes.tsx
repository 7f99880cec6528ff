// The changes of a table that wait for a person, because they are past its source's limit.
import type { ShownCase } from '../operations';
import { labelOf, whose } from '../parts/catalogue';
import { Changes } from '../parts/comparison';
import { number, t, word } from '../words';

/** Says why the changes wait and what they would do, and shows some of them. */
export function WaitingChanges({ of: { changes, examples = [] } }: { of: ShownCase }) {
  if (!changes) return null;
  const { source, limit, corrections, revocations, reinstatements } = changes;
  const share = (count: number) => ({ count: number(count), total: number(Math.max(count, changes.records)) });
  const lines = [
    corrections > 0 && t('limit.corrections', share(corrections)),
    ...changes.attributes.flatMap(({ name, changed, removed }) => [
      changed > 0 && t('limit.changed', { field: labelOf(name), ...share(changed) }),
      removed > 0 && t('limit.removed', { field: labelOf(name), ...share(removed) }),
    ]),
    revocations > 0 && t('limit.revocations', share(revocations)),
    reinstatements > 0 && t('limit.reinstatements', share(reinstatements)),
  ];
  return (
    <>
      <p class="notice breakable">{t(changes.is_earlier_table ? 'limit.earlier' : 'limit.too_many', { source: `\u2068${source}\u2069`, limit: number(limit) })}</p>
      <ul class="rows">
        {lines.filter(Boolean).map((line, at) => (
          <li key={at}>{line}</li>
        ))}
      </ul>
      {examples.length > 0 && <h2>{t('limit.examples')}</h2>}
      {examples.map(({ act, record, row }, at) => (
        <div key={at}>
          <p>
            {word('act', act)}:{' '}
            <a href={record.attestation_number === null ? undefined : `#records/${record.attestation_number}`}>
              <bdi>{whose(record.attributes)}</bdi>, <bdi class="breakable">{record.number_as_registered}</bdi>
            </a>
          </p>
          {row && <Changes type={record.record_type} before={record.attributes} after={row.attributes} />}
        </div>
      ))}
    </>
  );
}
