// Describes how much of a downloaded documentary is proven. The download's own page and the command line share this
// text.
import type { Words } from '#web/visit.ts';
import type { CheckedBundle } from '#chronicle/documentaries/bundle';
import { Formats } from '#web/formats.ts';
import { wordsIn } from '#web/site/words.ts';
import { describeVoteResult } from './report.ts';

type Lists = readonly (readonly [heading: string, lines: readonly string[]])[];

const SUBJECTS: Readonly<Record<string, string>> = {
  ProtocolEnacted: 'protocol',
  StoryPublished: 'story',
  StoryCorrected: 'corrected story',
};

/**
 * Lists what a download proves, what it only asserts, and what it does not show.
 * @param checked the first list's heading: the verifier says "checked", but the download itself can only say "can be
 * checked"
 */
export function listProofClaims(
  { caseFiles: { headings, notShown }, documentaries: { proven } }: Words,
  checked: string,
): Lists {
  return [
    [checked, [proven.files, proven.entries, proven.rules]],
    [headings.word, [proven.figures, proven.counts, proven.complete, proven.titles]],
    [headings.notShown, [proven.truth, notShown.oneHistory, proven.later]],
  ];
}

/**
 * Summarises a verified download for the command line, in English. Results come from the proven entries, not from the
 * pages.
 */
export function summariseBundle({ record, events }: CheckedBundle): {
  readonly heading: readonly string[];
  readonly lists: Lists;
} {
  const words = wordsIn('en');
  const say = new Formats('en', record.timeZone, 0);
  const entries = events.map((event) => {
    const { position, time } = event;
    const what =
      event.type === 'ProposalCertified'
        ? `vote on “${record.votedTitles?.[position] ?? record.titles[event.data.proposal] ?? event.data.proposal}”: ${describeVoteResult({ say, words }, event.data)}`
        : `${SUBJECTS[event.type] ?? event.type} “${'title' in event.data ? event.data.title : ''}”`;
    return `Entry ${say.number(position)}, ${say.dayAndYear(time)}, ${what}`;
  });
  const figures = record.figures.map(({ position, text }) => `${text} (as of entry ${say.number(position)})`);
  return {
    heading: [
      `${record.title}, from ${record.community}`,
      words.caseFiles.asOf({
        moment: `${say.full(record.at)}, ${say.time(record.at)}`,
        position: say.number(record.position),
      }),
    ],
    lists: [
      ['Proven entries', entries],
      ['Signed figures', figures],
      ...listProofClaims(words, words.caseFiles.headings.checked),
    ],
  };
}
