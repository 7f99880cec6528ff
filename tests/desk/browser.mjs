// A browser that is as patient as a person: it presses, types and reads only when the page is at rest.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, afterEach, test } from 'node:test';
import { chromium } from 'playwright-core';
import { findBrowser } from './find_browser.mjs';
import { endHandlers, listen } from './handlers.mjs';

const WAIT_MS = 120_000; // a bound for a broken product, not a measurement
const axe = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');
const LONG = 'SYMBOLON_LONG_TESTS' in process.env;
const FLAGS = [
  // Starting processes, and messages between them, take much of the browser's time.
  '--disable-gpu',
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
  '--disable-site-isolation-trials',
  '--disable-software-rasterizer',
  '--disable-smooth-scrolling',
  // No page lives long enough to gain from the optimising compilers.
  '--js-flags=--no-maglev --no-turbofan --single-threaded-gc --min-semi-space-size=16',
];

/** A test that only scripts/long-tests runs. */
export const longTest = LONG ? test : test.skip;

/** Runs in each page before its own scripts. */
function defineRest() {
  let pending = 0;
  let changes = 0;
  // All that a request to the desk waits for, so that it has no gap from its beginning to its end.
  const waits = [
    [globalThis, ['fetch']],
    [Response.prototype, ['text', 'json', 'arrayBuffer']],
    [crypto.subtle ?? {}, ['importKey', 'sign']],
  ];
  for (const [owner, names] of waits) {
    for (const name of names) {
      const original = owner[name];
      owner[name] = function (...args) {
        pending++;
        return original.apply(this, args).finally(() => (pending--, changes++));
      };
    }
  }
  new MutationObserver(() => changes++).observe(document, { subtree: true, childList: true });
  const has = (selector) => document.querySelector(selector) !== null;
  // Work that has opened a dialog waits for the person.
  const works = () => pending > 0 || (has('[aria-busy=true]') && !has('dialog[open]'));
  // Effects run after the next paint.
  const paint = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));

  globalThis.rest = async (limitMs) => {
    const end = performance.now() + limitMs;
    for (let quiet = 0; quiet < 2; ) {
      const before = changes;
      await (works() ? new Promise((resolve) => setTimeout(resolve, 20)) : paint());
      quiet = changes === before && !works() && has('h1, [role=alert]') ? quiet + 1 : 0;
      if (performance.now() > end) throw new Error('the page does not come to rest:\n' + document.body.innerText);
    }
  };
}

/** The page has a heading, has drawn all answers, and waits for no more. */
export const rest = (page) => page.evaluate((limitMs) => globalThis.rest(limitMs), WAIT_MS);

function beginAtRest(owner, names, pageOf) {
  for (const name of names) {
    const original = owner[name];
    owner[name] = async function (...args) {
      await rest(pageOf(this));
      return original.apply(this, args);
    };
  }
}

// These methods of a locator do not wait for the page to rest: `waitFor`, and those that return no promise.
// They are listed, because Playwright does not declare every method that returns a promise as `async`.
const IMMEDIATE = [
  'waitFor', 'constructor', 'toString', 'page', 'describe', 'description', 'selectorForQuery',
  'locator', 'frameLocator', 'contentFrame', 'within', 'filter', 'visible', 'first', 'last', 'nth', 'and', 'or',
];

const patient = new WeakSet();
function makePatient(page) {
  beginAtRest(page, ['setInputFiles', 'fill', 'selectOption', 'title'], () => page);
  beginAtRest(page.keyboard, ['type', 'press'], () => page);
  const locator = Object.getPrototypeOf(page.locator('html'));
  if (patient.has(locator)) return;
  patient.add(locator);
  const usesThePage = (name) => !/^(_|getBy)/.test(name) && !IMMEDIATE.includes(name);
  beginAtRest(locator, Object.getOwnPropertyNames(locator).filter(usesThePage), (one) => one.page());
}

const browsers = new Map(); // by their arguments
const contexts = [];
afterEach(() => endHandlers(() => Promise.all(contexts.splice(0).map((context) => context.close()))));
after(() => Promise.all([...browsers.values()].map(async (browser) => (await browser).close())));

/** A page at this address, until the test is over. Errors in its scripts, and requests to others, fail the test. */
export async function open(address, { args = [], alsoAsks = address, ...settings } = {}) {
  const key = args.join(' ');
  if (!browsers.has(key)) browsers.set(key, chromium.launch({ executablePath: findBrowser(), args: [...FLAGS, ...args] }));
  const context = await (await browsers.get(key)).newContext({ locale: 'en-GB', ...settings });
  contexts.push(context);
  context.setDefaultTimeout(WAIT_MS);
  await context.addInitScript(defineRest);
  const page = await context.newPage();
  makePatient(page);
  listen(page, 'pageerror', (error) => assert.fail(`the page has failed: ${error.stack}`));
  listen(page, 'request', (request) => {
    const { protocol, host } = new URL(request.url());
    const isKnown = [address, alsoAsks].some((one) => new URL(one).host === host);
    assert(['blob:', 'data:', 'about:'].includes(protocol) || isKnown, `the page asks ${request.url()}`);
  });
  await page.goto(address);
  return page;
}

/**
 * axe-core finds no problem, at the width of a phone, and in the long tests of a desk.
 * `working`: the test keeps the page from its rest.
 */
export async function checkAccess(page, { working = false } = {}) {
  // The pages allow no scripts but their own, so the test brings this one as the browser's own.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(`${axe}; undefined`);
  const size = page.viewportSize();
  for (const width of LONG ? [1280, 390] : [390]) {
    await page.setViewportSize({ width, height: 900 });
    if (!working) await rest(page);
    const found = await page.evaluate(async () => {
      const { violations } = await globalThis.axe.run({ resultTypes: ['violations'] });
      return violations.map(({ id, nodes }) => [id, nodes.map((node) => node.html)]);
    });
    assert.deepEqual(found, []);
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.equal(overflow, 0, `the page is wider than ${width} pixels`);
  }
  await page.setViewportSize(size);
}
