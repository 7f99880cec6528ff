// Bundles the reader of codes for Node.js, and writes the C++ file that holds it (office/pictures/code_reader.h).
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';

const [script, source] = process.argv.slice(2);
await build({
  entryPoints: ['src/reader/child.ts'],
  outfile: script,
  bundle: true,
  platform: 'node',
  target: 'node18', // The Debian packages run it with Debian 12's own Node.js.
  minify: true,
  define: { READER_IN_BASE64: JSON.stringify(readFileSync('node_modules/zxing-wasm/dist/reader/zxing_reader.wasm', 'base64')) },
  logLevel: 'warning',
});

// ccache does not see what .incbin reads, so the source must change with it.
const digest = createHash('sha256').update(readFileSync(script)).digest('hex');
writeFileSync(
  source,
  `// Made by desk/web/build.
#include "office/pictures/code_reader.h"

asm(".section .rodata\\nsymbolon_reader: .incbin \\"${script}\\"\\nsymbolon_reader_end:\\n"
    ".globl symbolon_reader\\n.globl symbolon_reader_end\\n.previous");
extern "C" const char symbolon_reader[], symbolon_reader_end[];  // ${digest}

std::string_view symbolon::office::CodeReaderScript() {
  return {symbolon_reader, symbolon_reader_end};
}
`,
);
