// A table as a file for spreadsheets (CSV).

// A spreadsheet would run such a cell as a formula. The apostrophe says that it is text.
const asText = (cell: string) => (/^([\t\r]|\s*[=+\-@＝＋－＠])/.test(cell) ? "'" + cell : cell);

export function tableFile(rows: string[][]): Blob {
  const lines = rows.map((row) => row.map((cell) => `"${asText(cell).replace(/"/g, '""')}"`).join(','));
  // Without the mark at the beginning, Excel takes the letters for those of another alphabet.
  return new Blob(['\ufeff', lines.join('\r\n'), '\r\n'], { type: 'text/csv;charset=utf-8' });
}
