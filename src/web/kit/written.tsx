// Renders user-written text, keeping its line breaks and turning web addresses into links.
import { LinkifyIt } from 'linkify-it';
import { toChildArray, type ComponentChildren } from 'preact';

const addresses = new LinkifyIt({ fuzzyLink: true, fuzzyEmail: false })
  .add('ftp:', null)
  .add('mailto:', null)
  .add('//', null);

/** Quotation marks end an address, whichever language they come from. */
const QUOTATION_MARK = /([“”„«»])/;

function linkifyText(text: string): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let done = 0;
  for (const { index, lastIndex, raw, schema } of addresses.match(text) ?? []) {
    // Do not link a bare domain without `www.`. It could just as well be a file name, or two sentences with a missing
    // space.
    if (schema === '' && !/^www\./i.test(raw)) continue;
    parts.push(
      text.slice(done, index),
      <a href={schema === '' ? `https://${raw}` : raw} rel="nofollow noreferrer ugc">
        {raw}
      </a>,
    );
    done = lastIndex;
  }
  return [...parts, text.slice(done)];
}

interface Props {
  readonly as?: 'p' | 'span';
  readonly class?: string;
  readonly children: ComponentChildren;
}

export function UserText({ as: Tag = 'p', class: style, children }: Props) {
  return (
    <Tag class={style ? `${style} written` : 'written'}>
      {toChildArray(children).map((child) =>
        typeof child === 'string' ? child.split(QUOTATION_MARK).map(linkifyText) : child,
      )}
    </Tag>
  );
}
