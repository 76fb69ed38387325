// Finds what is unfinished on the page that a browser shows. These functions run inside the page.
import type { Page } from 'playwright-core';

function findFaultsInText() {
  const main = (document.querySelector('main') ?? document.body).cloneNode(true) as Element;
  // Hashes and keys are shown on purpose, as code. So are addresses, on paper.
  for (const marked of main.querySelectorAll('code, pre, textarea, script, style, .public-key, .verbatim'))
    marked.remove();
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  const texts = [document.title];
  while (walker.nextNode()) texts.push((walker.currentNode as Text).data.replace(/https?:\S+/g, ''));
  const patterns = {
    placeholder: /\{\w+[,}]|\b(undefined|null|NaN)\b|\[object |Invalid Date|<\/?(b|a|capital|spelled)>/,
    'raw id': /\b(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{8}\b|\d{4}-\d\d-\d\dT\d\d/,
  };
  const headlines = main.querySelectorAll('h1').length;
  return [
    ...Object.entries(patterns).flatMap(([fault, pattern]) =>
      texts
        .filter((text) => pattern.test(text))
        .map((text) => `${fault}: ${text.slice(0, 80)}`)
        .slice(0, 1),
    ),
    ...(headlines === 1 ? [] : [`${headlines} headlines`]),
    ...[...main.querySelectorAll('section')]
      .filter((card) => card.querySelector(':not(h2, h2 *)') === null)
      .map((card) => `empty card: ${card.textContent}`),
  ];
}

function findFaultsInLayout() {
  const SLACK = 2;
  const kinds = new Map<Element, 'exempt' | 'scrolls' | 'plain'>();
  /** Text that scrolls, ends in an ellipsis, floats above the page or is only for screen readers is meant to be so. */
  const kindOf = (element: Element | null): 'exempt' | 'scrolls' | 'plain' => {
    if (!element) return 'plain';
    const known = kinds.get(element);
    if (known) return known;
    const style = getComputedStyle(element);
    const outer = kindOf(element.parentElement);
    const isExempt =
      outer === 'exempt' ||
      style.display === 'none' ||
      style.clipPath !== 'none' ||
      style.textOverflow === 'ellipsis' ||
      /fixed|sticky/.test(style.position);
    const kind = isExempt ? 'exempt' : style.overflowX === 'auto' ? 'scrolls' : outer;
    kinds.set(element, kind);
    return kind;
  };
  // One range for all, because the browser updates every range that exists whenever the page changes.
  const range = document.createRange();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const lines = [];
  const faults = [];
  while (walker.nextNode()) {
    const node = walker.currentNode as Text;
    const text = node.data.trim().slice(0, 40);
    const parent = node.parentElement as Element;
    if (
      text === '' ||
      !parent.checkVisibility({ visibilityProperty: true }) ||
      parent.closest('.skip, textarea, select')
    )
      continue;
    const kind = kindOf(parent);
    if (kind === 'exempt') continue;
    const box = (parent.closest('td, th, .btn, section, main') ?? document.body).getBoundingClientRect();
    range.selectNodeContents(node);
    for (const { left, right, top, height } of range.getClientRects()) {
      if (kind !== 'scrolls' && (right > Math.min(box.right, innerWidth) + SLACK || left < box.left - SLACK))
        faults.push(`spills over: ${text}`);
      // The letters take up only the middle of a line's box.
      lines.push({ node, text, left, right, top: top + height / 4, bottom: top + (height * 3) / 4 });
    }
  }
  lines.sort((a, b) => a.top - b.top);
  for (const [i, one] of lines.entries())
    for (let next = i + 1; ; next += 1) {
      const other = lines[next];
      if (!other || other.top >= one.bottom) break;
      if (other.node !== one.node && Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK)
        faults.push(`overlaps: ${one.text} / ${other.text}`);
    }
  if (document.documentElement.scrollWidth > innerWidth) faults.push('scrolls sideways');
  return [...new Set(faults)].slice(0, 3);
}

export const faultsInText = (page: Page): Promise<string[]> => page.evaluate(findFaultsInText);

function setFolds(open: boolean) {
  for (const fold of document.querySelectorAll<HTMLDetailsElement & { wasOpen?: boolean }>('main details:not(.more)')) {
    fold.wasOpen ??= fold.open;
    fold.open = open || fold.wasOpen;
  }
}

/** Looks inside the page's folds too. It is one script, so that the browser draws nothing in between. */
export const faultsInLayout = (page: Page): Promise<string[]> =>
  page.evaluate(`(() => {
    const setFolds = ${String(setFolds)};
    setFolds(true);
    const faults = (${String(findFaultsInLayout)})();
    setFolds(false);
    return faults;
  })()`);
