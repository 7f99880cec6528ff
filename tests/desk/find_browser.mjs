// Finds the Chromium or Chrome that the tests drive.
import { spawnSync } from 'node:child_process';

// Ubuntu's `chromium` is a snap, which cannot read the tests' temporary files, so Chrome comes before it.
const NAMES = ['chromium-headless-shell', 'chrome-headless-shell', 'google-chrome', 'chromium', 'chromium-browser'];

/** The path of the program with this name or path, or '' if there is none. */
const locate = (name) => spawnSync('/bin/bash', ['-c', 'type -P -- "$0"', name], { encoding: 'utf8' }).stdout.trim();

/** The program that SYMBOLON_BROWSER names, or else the first known browser on the PATH. */
export function findBrowser() {
  const chosen = process.env.SYMBOLON_BROWSER;
  for (const name of chosen ? [chosen] : NAMES) {
    const path = locate(name);
    if (path) return path;
  }
  if (chosen) throw new Error(`SYMBOLON_BROWSER is ${chosen}, but there is no such program`);
  throw new Error(`The tests need a browser. Put one of ${NAMES.join(', ')} on the PATH, or set SYMBOLON_BROWSER to its full path.`);
}
