// Finds what a style sheet uses that the oldest browsers lack, outside of `@supports`.
import { find, generate, parse, walk, type CssNode, type Rule } from 'css-tree';
import { isTooNew, MDN, partsOf } from './compatibility.ts';

const { properties, selectors, types, 'at-rules': atRules } = MDN.css;

/** A browser that skips these still shows the same page. */
const HARMLESS = new Set([
  // The browser's own focus ring remains, and `break-word` is inherited from the root.
  ':focus-visible',
  'overflow-wrap: anywhere',
  // The build adds a prefix, or a media query.
  'appearance',
  'user-select',
  'print-color-adjust',
  '@container',
  'container',
  'container-type',
  // Polish.
  'accent-color',
  'align-self: start',
  'cursor: not-allowed',
  'cursor: pointer',
  'field-sizing',
  'font-family: ui-monospace',
  'forced-color-adjust',
  'resize',
  'scroll-behavior',
  'scrollbar-color',
  'scrollbar-width',
  'text-wrap',
  // On paper.
  '@page',
  'size',
  'break-after: avoid',
  ':details-content',
  'content-visibility',
]);

const FUNCTIONS = new Map([types, types?.['color'], types?.['gradient'], types?.['image']].flatMap(partsOf));

function unitOf(unit: string) {
  if (unit.startsWith('cq')) return types?.['length']?.['container_query_length_units'];
  const size = { d: 'dynamic', l: 'large', s: 'small' }[/^([dls])v/.exec(unit)?.[1] ?? ''];
  return types?.['length']?.[size ? `viewport_percentage_units_${size}` : unit];
}

function tooNewAt(node: CssNode, property: string | undefined): string | false {
  switch (node.type) {
    case 'Atrule':
      return isTooNew(atRules?.[node.name]) && `@${node.name}`;
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      return !node.name.startsWith('-') && isTooNew(selectors?.[node.name]) && `:${node.name}`;
    case 'Nth':
      return node.selector !== null && isTooNew(selectors?.['nth-child']?.['of_syntax']) && ':nth-child(of)';
    case 'NestingSelector':
      return isTooNew(selectors?.['nesting']) && '&';
    case 'Declaration':
      return isTooNew(properties?.[node.property]) && node.property;
    case 'Identifier':
      return (
        property !== undefined &&
        !isTooNew(properties?.[property]) &&
        isTooNew(properties?.[property]?.[node.name]) &&
        `${property}: ${node.name}`
      );
    case 'Function':
      return isTooNew(FUNCTIONS.get(node.name)) && `${node.name}()`;
    case 'Dimension':
      return isTooNew(unitOf(node.unit)) && node.unit;
    default:
      return false;
  }
}

/** One unknown selector makes a browser drop the whole rule, with the selectors that it does know. */
function isInEverySelector({ prelude }: Rule, feature: string): boolean {
  return (
    prelude.type === 'SelectorList' &&
    prelude.children.toArray().every((selector) => find(selector, (node) => tooNewAt(node, undefined) === feature))
  );
}

/** Lists each use as `selector: feature`. */
export function tooNewInStyles(css: string): string[] {
  const found = new Set<string>();
  walk(parse(css, { parseCustomProperty: true }), function (node) {
    if (node.type === 'Atrule' && node.name === 'supports' && node.prelude && !generate(node.prelude).startsWith('not'))
      return walk.skip;
    if (node.type === 'AtrulePrelude' && this.atrule?.name === 'supports') return walk.skip;
    const feature = tooNewAt(node, this.declaration?.property);
    if (!feature) return undefined;
    const { rule } = this;
    if (!HARMLESS.has(feature) || (feature.startsWith(':') && rule && !isInEverySelector(rule, feature)))
      found.add(rule ? `${generate(rule.prelude)}: ${feature}` : feature);
    return undefined;
  });
  return [...found];
}
