// Prints, as JSON, after how many milliseconds each page of the desks in SYMBOLON_AGENCY is there (tests/bench/desk.cc).
// The office has the clerk "clerk" and the auditor "auditor", whose passphrase is SYMBOLON_PASSPHRASE.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium } from 'playwright-core';
import { findBrowser } from './find_browser.mjs';

const { SYMBOLON_BIN, SYMBOLON_AGENCY, SYMBOLON_PASSPHRASE, SYMBOLON_TIMES } = process.env;

/** Runs in each page. A page is there when it has a heading, and has all its answers or shows how far its work is. */
function defineOpened() {
  const QUIET_MS = 300;
  let pending = 0;
  let last = 0;
  for (const [owner, name] of [[globalThis, 'fetch'], [Response.prototype, 'text'], [Response.prototype, 'json']]) {
    const original = owner[name];
    owner[name] = function (...args) {
      pending++;
      return original.apply(this, args).finally(() => (pending--, (last = performance.now())));
    };
  }
  const has = (selector) => document.querySelector(selector) !== null;
  globalThis.opened = new Promise((resolve) => {
    const look = setInterval(() => {
      const now = performance.now();
      if (!has('h1') || pending > 0 || has('[aria-busy=true]')) last = now;
      const showsProgress = has('h1') && has('progress[value]');
      if (!showsProgress && now < last + QUIET_MS) return;
      clearInterval(look);
      resolve({ ms: showsProgress ? now : last, trouble: document.querySelector('[role=alert]')?.textContent });
    }, 10);
  });
}

const times = {};
async function note(page, name) {
  const { ms, trouble } = await page.evaluate(() => globalThis.opened);
  if (trouble) throw new Error(`${name}: ${trouble}`);
  times[name] = Math.max(ms, times[name] ?? 0);
}

const browser = await chromium.launch({ executablePath: findBrowser(), args: ['--disable-gpu'] });
// The auditor comes last, because an audit goes on in the background.
for (const [role, user] of [['verifier'], ['operator'], ['registrar', 'clerk'], ['registrar', 'auditor'], ['auditor']]) {
  const desk = spawn(join(SYMBOLON_BIN, 'symbolon'), ['--json', 'desk', '--no-browser', '--profile', join(SYMBOLON_AGENCY, role, 'client.toml')]);
  const ended = once(desk, 'exit');
  try {
    const [line] = await once(createInterface(desk.stdout), 'line');
    const context = await browser.newContext({ locale: 'en-GB' });
    await context.addInitScript(defineOpened);
    const page = await context.newPage();
    await page.goto(JSON.parse(line).address);
    const menu = page.locator('nav a');
    await note(page, user ? 'login' : (await menu.first().getAttribute('href')).slice(1));
    if (user) {
      await page.getByLabel('User name').fill(user);
      await page.getByLabel('Your passphrase').fill(SYMBOLON_PASSPHRASE);
      await page.keyboard.press('Enter');
      await menu.first().waitFor({ state: 'attached' });
    }
    const names = await menu.evaluateAll((links) => links.map((link) => link.hash.slice(1)));
    for (const name of names.filter((one) => !(one in times))) {
      await page.evaluate((hash) => history.replaceState(null, '', hash), '#' + name);
      await page.reload();
      await note(page, name);
    }
    await context.close();
  } finally {
    desk.kill('SIGKILL');
    await ended;
  }
}
await browser.close();
writeFileSync(SYMBOLON_TIMES, JSON.stringify(times));
