// A case file's entries, as tables of sentences. There can be 20,000, so they are rendered in steps, ahead of the page.
import type { VNode } from 'preact';
import { evidenceIn, type Selection } from '#history/case-files';
import { PRESENCE_EVENTS } from '#governance';
import type { Timing } from '#custody';
import type { Instant, Recorded } from '#kernel';
import { findRepeatedBookings } from '../record/repeats.ts';
import type { DescribeEvent } from '../record/sentences.ts';
import { renderEach } from '#web/kit/render-each.ts';
import type { Visit } from '#web/visit.ts';
import { capitalise } from './names.ts';

/**
 * For each event type, the property that holds a reason to quote in the case file. Personal statements are not listed,
 * because they are encrypted.
 */
const QUOTED: Readonly<Record<string, string>> = {
  OpinionGiven: 'reasons',
  CaseOpinionGiven: 'reasons',
  VetoCast: 'reasons',
  DifferenceExplained: 'explanation',
  CorrectionMade: 'reason',
  OfferAccepted: 'reason',
  ItemNoted: 'note',
};

interface Telling {
  readonly visit: Visit;
  readonly tell: DescribeEvent;
  readonly timing: (event: Recorded) => Timing | undefined;
}

function LogEntryRow({ visit: { say, words }, tell, timing, event }: Telling & { readonly event: Recorded }) {
  const sentence = tell(event)
    .map((part) => (typeof part === 'string' ? part : part.text))
    .join('');
  const { arrival, ...data } = event.data as { readonly arrival?: object };
  const said: Readonly<Record<string, unknown>> = { ...data, ...arrival };
  const quoted = said[QUOTED[event.type] ?? ''];
  const dates = timing(event);
  const formatDateAndTime = (at: Instant): string => `${say.full(at)}, ${say.time(at)}`;
  return (
    <tr>
      <td class="soft">{say.time(event.time)}</td>
      <td>
        {capitalise(sentence)}
        {dates && (
          <p class="soft">
            {words.lateEntries[dates.kind]({
              happened: formatDateAndTime(dates.happenedAt),
              recorded: formatDateAndTime(dates.recordedAt),
            })}
          </p>
        )}
        {typeof quoted === 'string' && !sentence.includes(quoted) && <blockquote>{quoted}</blockquote>}
        {evidenceIn(event).map((hash) => (
          <p class="soft">
            {words.caseFiles.file.evidence} <code>{hash}</code>
          </p>
        ))}
      </td>
      <td class="soft">#{event.position}</td>
    </tr>
  );
}

const DayRow = ({ day }: { readonly day: string }) => (
  <tr>
    <th colSpan={3} scope="rowgroup">
      {day}
    </th>
  </tr>
);

export interface EntryTable {
  readonly entries: readonly Recorded[];
  readonly table: VNode;
}

/** Run it with `runInSteps`. */
export function* renderEntryTable(entries: readonly Recorded[], telling: Telling): Generator<void, EntryTable> {
  const renderRow = (row: string | Recorded) =>
    typeof row === 'string' ? <DayRow day={row} /> : <LogEntryRow {...telling} event={row} />;
  const days = [];
  for (const [day, ofDay] of Map.groupBy(entries, ({ time }) => telling.visit.say.full(time)))
    days.push(<tbody dangerouslySetInnerHTML={yield* renderEach([day, ...ofDay], renderRow)} />);
  return { entries, table: <table>{days}</table> };
}

const BALLOTS = ['BallotCast', 'BallotWithdrawn', 'VoterMarked', 'VoterMarkStruck', 'BatchAgreed', 'BatchCorrected'];

/** Who was there and how each voted. A mediator needs these on paper, so they are not folded away. */
const VOTING = new Set([...PRESENCE_EVENTS, ...BALLOTS]);

/** Separates the entries that show what happened from those that only support the outcome. */
export function splitEntries(selection: Selection): Record<'story' | 'support', Recorded[]> {
  const inStory = new Set(selection.story);
  const repeated = findRepeatedBookings(selection.entries);
  const { story = [], support = [] } = Object.groupBy(selection.entries, ({ position, type }) =>
    VOTING.has(type) || (inStory.has(position) && !repeated.has(position)) ? 'story' : 'support',
  );
  return { story, support };
}
