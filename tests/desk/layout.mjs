// Measures what a reader would see go wrong on a page: broken words, clipped or overlapped text, and sideways scrolling.
//
// A page may mark hashes, keys and addresses with the class "breakable", and a box that scrolls sideways with "scroll". Scripts
// without spaces may break anywhere. The values of form fields are not measured.
import assert from 'node:assert/strict';

export const WIDTHS = [1280, 390];

/** Runs in the page. A sentence for each fault. */
function findFaults() {
  const SLACK = 1.5; // pixels, for rounding
  const WORD = /[\p{L}\p{M}\p{N}]+(?:[.,:'’][\p{L}\p{M}\p{N}]+)*/gu;
  const WITHOUT_SPACES = /[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]/u;
  const faults = new Set();
  const once = (find, known = new Map()) => (element) => known.get(element) ?? known.set(element, find(element)).get(element);
  const around = once((element) => (element && element !== document.body ? [element, ...around(element.parentElement)] : []));
  const boxOf = once((element) => element.getBoundingClientRect());
  const styleOf = once((element) => {
    const { display, overflowX, overflowY, position, fontSize } = getComputedStyle(element);
    return { display, overflowX, overflowY, position, fontSize };
  });
  const selector = (element) => [element.localName, ...element.classList].join('.');
  const nameOf = (element) => around(element).slice(0, 4).reverse().map(selector).join(' > ') || 'body';
  const quote = (node) => `"${node.data.trim().slice(0, 40)}" in ${nameOf(node.parentElement)}`;

  const range = new Range();
  function rectsOf(node, from = 0, to = node.length) {
    range.setStart(node, from);
    range.setEnd(node, to);
    return [...range.getClientRects()].filter(({ width }) => width > 0);
  }

  // Fonts have much room above and below their letters, which the next line may use.
  function inkOf({ left, right, top, bottom }, element) {
    const half = Math.min(0.35 * parseFloat(styleOf(element).fontSize), (bottom - top) / 2);
    return { left, right, top: (top + bottom) / 2 - half, bottom: (top + bottom) / 2 + half };
  }

  function isShown(element) {
    const boxes = around(element).filter((one) => styleOf(one).display !== 'contents');
    const isForScreenReaders = (one) => styleOf(one).position === 'absolute' && one.offsetWidth <= 1 && one.offsetHeight <= 1;
    const isVisible = (boxes[0] ?? document.body).checkVisibility({ opacityProperty: true, visibilityProperty: true });
    return isVisible && !element.closest('select, textarea, .skip') && !boxes.some(isForScreenReaders);
  }

  function findBrokenWords(node) {
    if (node.parentElement.closest('.breakable')) return;
    for (const { 0: word, index } of node.data.matchAll(WORD)) {
      const [first, ...others] = WITHOUT_SPACES.test(word) ? [] : rectsOf(node, index, index + word.length);
      if (others.some(({ top }) => top > first.top + first.height / 3)) faults.add(`broken word: "${word}" in ${nameOf(node.parentElement)}`);
    }
  }

  /** False if the ink is scrolled out of sight, as it may be. */
  function findClipping(node, ink) {
    for (const element of around(node.parentElement)) {
      const { display, overflowX, overflowY, position } = styleOf(element);
      if (['inline', 'contents'].includes(display) && element.localName !== 'svg') continue;
      if (element.ownerSVGElement) continue;
      const box = boxOf(element);
      const isBeside = ink.left < box.left - SLACK || ink.right > box.right + SLACK;
      const isBeyond = ink.top < box.top - SLACK || ink.bottom > box.bottom + SLACK;
      if ((isBeside && element.matches('.scroll')) || (isBeyond && ['auto', 'scroll'].includes(overflowY))) return false;
      if ((isBeside && overflowX !== 'visible') || (isBeyond && overflowY !== 'visible')) faults.add(`clipped: ${quote(node)}, by ${selector(element)}`);
      else if (isBeside && !node.parentElement.closest('svg')) faults.add(`sticks out: ${quote(node)}, of ${selector(element)}`);
      else if (['absolute', 'fixed'].includes(position)) break;
      else continue;
      return true;
    }
    if (ink.left < -SLACK || ink.right > innerWidth + SLACK) faults.add(`off the screen: ${quote(node)}`);
    return true;
  }

  function findOverlaps(inks) {
    inks.sort((a, b) => a.top - b.top);
    inks.forEach((a, i) => {
      for (let j = i + 1; j < inks.length && inks[j].top < a.bottom - SLACK; j++) {
        const b = inks[j];
        if (a.node !== b.node && Math.min(a.right, b.right) - Math.max(a.left, b.left) > SLACK) faults.add(`overlap: ${quote(a.node)}, and ${quote(b.node)}`);
      }
    });
  }

  const inks = [];
  const texts = document.createTreeWalker(document.querySelector(':modal') ?? document.body, NodeFilter.SHOW_TEXT);
  for (let node; (node = texts.nextNode()); ) {
    const element = node.parentElement;
    const isFolded = element.matches('details:not([open])');
    if (!node.data.trim() || isFolded || !isShown(element)) continue;
    // Spaces may hang beyond the end of a line.
    const rects = [...node.data.matchAll(/\S+/g)].flatMap(({ 0: part, index }) => rectsOf(node, index, index + part.length));
    if (rects.some(({ top }) => top !== rects[0].top)) findBrokenWords(node);
    for (const ink of rects.map((rect) => inkOf(rect, element))) if (findClipping(node, ink)) inks.push({ ...ink, node });
  }
  findOverlaps(inks);

  const { scrollWidth, clientWidth } = document.documentElement;
  if (scrollWidth > clientWidth) {
    const isWide = (element) => boxOf(element).right > clientWidth + SLACK || boxOf(element).left < -SLACK;
    const wide = [...document.body.querySelectorAll(':not(.skip, .scroll *)')].find(isWide);
    faults.add(`the page scrolls sideways by ${scrollWidth - clientWidth} pixels${wide ? ': ' + nameOf(wide) : ''}`);
  }
  return [...faults];
}

/** The faults of the page as it is now, at this width, which it keeps. */
export async function faultsOf(page, width) {
  if (page.viewportSize().width !== width) {
    await page.setViewportSize({ width, height: 900 });
    // Charts draw themselves anew for the new width.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(done)))));
  }
  return (await page.evaluate(findFaults)).map((fault) => `${width} px: ${fault}`);
}

/** Fails, and names the elements, if the page has a fault at the width of a desk or of a phone. */
export async function checkLayout(page) {
  const size = page.viewportSize();
  await page.locator('body').count(); // waits for the page's rest
  const faults = [];
  for (const width of WIDTHS) faults.push(...(await faultsOf(page, width)));
  await page.setViewportSize(size);
  assert(faults.length === 0, `${faults.length} faults of layout:\n${faults.slice(0, 40).join('\n')}`);
}
