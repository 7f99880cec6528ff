// The table of the back office. On a narrow screen, each row becomes a block.
import type { ComponentChildren } from 'preact';
import { t } from '../words';

export interface Column<Row> {
  title: string;
  cell: (row: Row) => ComponentChildren;
  /** A "bare" cell explains itself, so it needs no label on a narrow screen. */
  kind?: 'number' | 'bare';
}

/** The first column names each row. */
export function Table<Row>({ label, columns, rows }: { label: string; columns: Column<Row>[]; rows: Row[] }) {
  const [first, ...others] = columns;
  return (
    <table class="stacked data" aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ title, kind }) => (
            <th key={title} scope="col" class={kind}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at}>
            <th scope="row">{first.cell(row)}</th>
            {others.map(({ title, kind, cell }) => (
              <td key={title} class={kind} data-label={kind === 'bare' ? undefined : title}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The first page is 0. */
export function Pager({ page, hasMore, onPage }: { page: number; hasMore: boolean; onPage: (page: number) => void }) {
  if (page === 0 && !hasMore) return null;
  return (
    <div class="choices ends">
      {page > 0 && (
        <button type="button" class="quiet" onClick={() => onPage(page - 1)}>
          {t('search.previous')}
        </button>
      )}
      <span>{t('search.page', { number: page + 1 })}</span>
      {hasMore && (
        <button type="button" class="quiet" onClick={() => onPage(page + 1)}>
          {t('search.next')}
        </button>
      )}
    </div>
  );
}
