// Renders user-written text, keeping its line breaks and turning web addresses into links.
import { LinkifyIt } from 'linkify-it';
import { createContext, toChildArray, type ComponentChildren } from 'preact';
import { directionOf, isolate, splitAtMarks } from '#messages';
import type { Visit } from '../visit.ts';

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

/** The `lang` of what members write, which is the community's language. Undefined if that is the page's too. */
export const WrittenLanguage = createContext<string | undefined>(undefined);

export function writtenLanguageOf({ community, say }: Visit): string | undefined {
  const baseOf = (language: string) => language.split('-')[0];
  return community && baseOf(community.language) !== baseOf(say.language) ? community.language : undefined;
}

/** Marks a title or label that a member wrote, so that a screen reader pronounces it in the community's language. */
export const UserTitle = ({ children }: { readonly children: ComponentChildren }) => (
  <WrittenLanguage.Consumer>
    {(lang) => (lang ? <span lang={lang}>{children}</span> : <>{children}</>)}
  </WrittenLanguage.Consumer>
);

interface Props {
  readonly as?: 'p' | 'span';
  readonly class?: string;
  readonly children: ComponentChildren;
}

export function UserText({ as: Tag = 'p', class: style, children }: Props) {
  const parts = toChildArray(children);
  const dir = directionOf(parts.filter((part) => typeof part === 'string').join(''));
  return (
    <WrittenLanguage.Consumer>
      {(lang) => (
        <Tag class={style ? `${style} written` : 'written'} dir={dir} lang={lang}>
          {parts.map((part) => (typeof part === 'string' ? splitAtEnds(isolate(part)).map(linkifyText) : part))}
        </Tag>
      )}
    </WrittenLanguage.Consumer>
  );
}
