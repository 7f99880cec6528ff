// Bundles the pages, and writes the C++ file that holds them (desk/pages.h).
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';

const [folder, source] = process.argv.slice(2);
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const read = (...path) => readFileSync(join('src', ...path), 'utf8');
const words = {};
for (const area of readdirSync('src/languages')) {
  for (const file of readdirSync(join('src/languages', area)))
    Object.assign((words[basename(file, '.json')] ??= {}), JSON.parse(read('languages', area, file)));
}
await build({
  entryPoints: {
    app: 'src/app.tsx',
    chart: 'uplot',
    'jpeg2000.worker': 'src/jpeg2000.worker.ts',
    pdf: 'src/pdf/library.ts',
    site: 'src/site/main.tsx',
    'symbolon-worker': 'src/site/worker.ts',
    'pdf.worker': 'src/pdf/worker.ts',
  },
  outdir: folder,
  bundle: true,
  format: 'esm',
  target: 'es2020',
  minify: true,
  jsx: 'automatic',
  jsxImportSource: 'preact',
  loader: { '.json': 'json', '.wasm': 'binary' },
  // Each language is one string, so that a browser parses only those that it shows.
  define: { ALL_WORDS: JSON.stringify(words, (language, texts) => (language ? JSON.stringify(texts) : texts)) },
  logLevel: 'warning',
});
copyFileSync('src/index.html', join(folder, 'index.html'));
copyFileSync('src/site/index.html', join(folder, 'site.html'));
writeFileSync(join(folder, 'style.css'), read('style.css') + readdirSync('src/styles').map((file) => read('styles', file)).join(''));
copyFileSync('node_modules/zxing-wasm/dist/reader/zxing_reader.wasm', join(folder, 'zxing_reader.wasm'));

// The public page loads one language, and only the families of keys that its script names. Its texts "public.KEY" take the place of
// the desk's KEY.
const script = readFileSync(join(folder, 'site.js'), 'utf8');
const isPublic = (key) => new RegExp(`["'\`]${key.split('.')[0]}["'\`.]`).test(script);
for (const language of readdirSync('src/languages/common').map((file) => basename(file, '.json'))) {
  const texts = { ...words.en, ...words[language] };
  for (const key of Object.keys(texts).filter((name) => name.startsWith('public.'))) {
    texts[key.slice('public.'.length)] = texts[key];
    delete texts[key];
  }
  writeFileSync(join(folder, `texts.${language}.json`), JSON.stringify(texts, Object.keys(texts).filter(isPublic)));
}

// ccache does not see what .incbin reads, so the source must change with it.
const digestOf = (name) => createHash('sha256').update(readFileSync(join(folder, name))).digest('hex');

const types = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.wasm': 'application/wasm',
};
const names = readdirSync(folder).sort();
const label = (i) => `symbolon_page_${i}`;
writeFileSync(
  source,
  `// Made by desk/web/build.
#include "desk/pages.h"

${names
  .map(
    (name, i) => `asm(".section .rodata\\n${label(i)}: .incbin \\"${join(folder, name)}\\"\\n${label(i)}_end:\\n"
    ".globl ${label(i)}\\n.globl ${label(i)}_end\\n.previous");
extern "C" const char ${label(i)}[], ${label(i)}_end[];  // ${digestOf(name)}`,
  )
  .join('\n')}

namespace symbolon::desk {

std::span<const PageFile> PageFiles() {
  static const PageFile files[] = {
${names
  .map((name, i) => {
    const path = name === 'index.html' ? '/' : `/${name}`;
    return `      {"${path}", "${types[extname(name)]}", {${label(i)}, static_cast<size_t>(${label(i)}_end - ${label(i)})}},`;
  })
  .join('\n')}
  };
  return files;
}

}  // namespace symbolon::desk
`,
);
