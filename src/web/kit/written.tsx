// A text that somebody wrote: its line breaks are kept, and its web addresses are links.
import { LinkifyIt } from 'linkify-it';
import { toChildArray, type ComponentChildren } from 'preact';

const addresses = new LinkifyIt({ fuzzyLink: true, fuzzyEmail: false })
  .add('ftp:', null)
  .add('mailto:', null)
  .add('//', null);

/** Quotation marks end an address, whichever language they come from. */
const QUOTATION_MARK = /([“”„«»])/;

function withLinks(text: string): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let done = 0;
  for (const { index, lastIndex, raw, schema } of addresses.match(text) ?? []) {
    // Without `www.`, a bare name is as likely a file, or two sentences with no space between them.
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

export function Written({ as: Tag = 'p', class: style, children }: Props) {
  return (
    <Tag class={style ? `${style} written` : 'written'}>
      {toChildArray(children).map((child) =>
        typeof child === 'string' ? child.split(QUOTATION_MARK).map(withLinks) : child,
      )}
    </Tag>
  );
}
