// Isolates the direction of every text that Preact renders, so that no page has to remember it.
import { Fragment, options, type ComponentChildren, type VNode } from 'preact';
import { isolate } from '#engine/messages/direction';

/** Attributes that people read. Values that a form sends back must stay as they were typed. */
const READ_ATTRIBUTES = ['title', 'alt', 'aria-label', 'placeholder', 'label', 'content'];
/** Elements whose text is edited or copied. */
const VERBATIM = ['textarea', 'pre'];

const isolateChildren = (children: ComponentChildren): ComponentChildren =>
  typeof children === 'string' ? isolate(children) : Array.isArray(children) ? children.map(isolateChildren) : children;

function isolateTexts({ type, props }: VNode<Record<string, unknown>>): void {
  if (typeof type !== 'string' && type !== Fragment) return;
  for (const name of READ_ATTRIBUTES) if (typeof props[name] === 'string') props[name] = isolate(props[name]);
  // An element with `dir` holds one text in several pieces, whose order would be lost if each were isolated.
  const isVerbatim = props['dir'] !== undefined || (typeof type === 'string' && VERBATIM.includes(type));
  if (!isVerbatim && 'children' in props) props['children'] = isolateChildren(props['children']);
}

/** Applies to everything that this thread renders from now on. */
export function isolateRenderedTexts(): void {
  options.vnode = isolateTexts;
}
