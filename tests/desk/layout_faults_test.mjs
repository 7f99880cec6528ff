// The measuring of layout.mjs finds planted faults, and leaves sound pages alone.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { open } from './browser.mjs';
import { checkLayout } from './layout.mjs';

const NARROW = 'width: 3em; overflow-wrap: anywhere';
const WIDE = 'A line of text that is much too long for the narrow screen of a phone';

async function check(page, html, dir = 'ltr') {
  await page.setContent(`<!doctype html><html dir="${dir}"><h1>Title</h1>${html}`);
  await checkLayout(page);
}

test('each planted fault is found, and its element is named', async () => {
  const page = await open('about:blank');
  const planted = [
    [`<table><tr><td class="when" style="${NARROW}">On December</table>`, /broken word: "December" in .*td\.when/],
    [`<p style="${NARROW}">ديسمبرديسمبرديسمبر</p>`, /broken word: "ديسمبر/, 'rtl'],
    [`<p style="${NARROW}">1,000,000,000</p>`, /broken word: "1,000,000,000"/],
    ['<p class="cut" style="width: 3em; overflow: hidden">Immigration</p>', /clipped: "Immigration" in p\.cut/],
    ['<div style="height: 1.2em; overflow: hidden">One<br>Two</div>', /clipped: "Two"/],
    [`<nav style="overflow-x: auto; white-space: nowrap">${WIDE}</nav>`, /390 px: clipped: .* by nav/],
    ['<svg width="40" height="30"><text y="20">December</text></svg>', /clipped: "December"/],
    ['<button style="width: 3em">Immigration</button>', /(sticks out|clipped): "Immigration"/],
    ['<p style="position: absolute; left: -2em">Immigration</p>', /off the screen: "Immigration"/],
    ['<p style="margin: 0">One</p><p style="margin: -1em 0">Two</p>', /overlap: "One" in p, and "Two"/],
    ['<div class="wide" style="width: 500px; height: 1px"></div>', /^1 faults.*\n390 px: the page scrolls sideways .* div\.wide$/],
    ['<div class="wide" style="width: 500px; height: 1px"></div>', /scrolls sideways .* div\.wide/, 'rtl'],
  ];
  for (const [html, message, dir] of planted) await assert.rejects(check(page, html, dir), { message }, html);
});

test('what may break, scroll or hide is no fault', async () => {
  await check(
    await open('about:blank'),
    `<p>${WIDE}</p><p style="width: 4em">well-known</p>
     <p class="breakable" style="${NARROW}">bae4913919bc5444</p>
     <p lang="th" style="${NARROW}">กรมการปกครอง</p>
     <div class="scroll" style="overflow-x: auto; white-space: nowrap">${WIDE}</div>
     <details><summary>More</summary><p style="${NARROW}">December</p></details>
     <span style="position: absolute; width: 1px; height: 1px; overflow: hidden">For screen readers</span>`,
  );
});
