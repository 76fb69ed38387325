// The lines with which minutes open a vote: what became of it, and what it was on.
import type { Verdict } from '../../proposal-state/record-standing.ts';
import type { Edition } from '../minutes/minutes.events.ts';
import { inOneLine } from '../minutes/text.ts';
import type { Line, Voice } from './line.ts';

interface Lead {
  /** `undecided` is for a vote that had no result, such as one that lacked its quorum. */
  readonly verdict: Verdict | 'undecided';
  readonly title: string;
  /** What was put to the vote besides the title. */
  readonly text: string;
  /** The title under which the vote is told. */
  readonly heading: string;
}

/** Editions 4 and 5 lead with the text, and give the title only if the heading does not. */
function leadWithText({ words }: Voice, kind: Line['kind'], { verdict, title, text, heading }: Lead): Line[] {
  const outcome = verdict === 'carried' ? verdict : verdict === 'rejected' ? 'lost' : 'void';
  const isTitleSaid = title === heading || inOneLine(text).startsWith(title.replace(/…$/, ''));
  return [{ kind, label: words.table.decided({ outcome, title: isTitleSaid ? undefined : title }), text }];
}

export function describeLead(voice: Voice, edition: Edition, lead: Lead): Line[] {
  const { verdict, title, text } = lead;
  const kind = verdict === 'carried' || verdict === 'rejected' ? 'decision' : 'quote';
  if (edition < 6) return leadWithText(voice, kind, lead);
  const label = voice.words.verdicts[verdict];
  // The title of a motion or a typed question is only the start of its words, and may break off in mid-sentence.
  const isExcerpt = title.endsWith('…') && inOneLine(text).startsWith(title.slice(0, -1).trim());
  if (isExcerpt || inOneLine(text) === inOneLine(title)) return [{ kind, label, text }];
  return [
    { kind, label, text: title },
    { kind, text: textAfter(title.trim(), text) },
  ];
}

/** Leaves out the title, if it is the text's first line or sentence. */
function textAfter(title: string, text: string): string {
  const rest = text.slice(title.length);
  const breaks = /^[ \r]*\n/.test(rest) || (/[.!?]$/.test(title) && rest.startsWith(' '));
  return text.startsWith(title) && breaks ? rest.trim() : text;
}
