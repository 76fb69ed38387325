// Renders user-written text, keeping its line breaks and turning web addresses into links.
import { LinkifyIt } from 'linkify-it';
import { toChildArray, type ComponentChildren } from 'preact';
import { directionOf, isolate, splitAtMarks } from '#messages';

const addresses = new LinkifyIt({ fuzzyLink: true, fuzzyEmail: false })
  .add('ftp:', null)
  .add('mailto:', null)
  .add('//', null);

/** An address ends at a direction mark, and at a quotation mark of any language. */
const splitAtEnds = (text: string): string[] => text.split(/([“”„«»])/).flatMap(splitAtMarks);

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
  const parts = toChildArray(children);
  const dir = directionOf(parts.filter((part) => typeof part === 'string').join(''));
  return (
    <Tag class={style ? `${style} written` : 'written'} dir={dir}>
      {parts.map((part) => (typeof part === 'string' ? splitAtEnds(isolate(part)).map(linkifyText) : part))}
    </Tag>
  );
}
