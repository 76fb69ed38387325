// Compares a proposal, protocol or lot at two points in time, and lists the entries in between.
import { toPlainText } from '#messages';
import { TextDiff } from '#web/kit/difference.tsx';
import { Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { Fact, Facts } from './facts.ts';
import { recordPath, type Line, type HistoryLines } from './histories.ts';
import { LogEntriesByDay } from './history.tsx';
import type { Subject } from './subjects.ts';

export interface Moment {
  readonly position: number;
  /** Milliseconds since the epoch. */
  readonly time: number;
  readonly facts: Facts | undefined;
}

interface Comparison {
  readonly about: string;
  readonly subject: Subject;
  /** The entries that can be picked for comparison, newest first. */
  readonly lines: readonly Line[];
  readonly earlier: Moment;
  readonly later: Moment;
  readonly between: HistoryLines;
}

interface Props {
  readonly visit: Visit;
  readonly seen: Comparison;
}

/** Facts that are long enough to be shown as a word-by-word diff. */
const TEXTS: ReadonlySet<Fact> = new Set(['text', 'says']);

function MomentPicker({ visit, seen: { about, lines, earlier, later } }: Props) {
  const { say, words } = visit;
  const { compare } = words.record;
  const labels = new Map(
    lines.map((line) => [line.position, `${say.dayAndTime(line.time)}: ${toPlainText(line.sentence)}`]),
  );
  if (!labels.has(visit.position))
    labels.set(visit.position, visit.isPast ? say.dayAndTime(visit.now) : words.frame.now);
  for (const { position, time } of [earlier, later])
    if (!labels.has(position)) labels.set(position, say.dayAndTime(time));
  const options = [...labels].toSorted(([a], [b]) => a - b).map(([at, label]) => [String(at), label] as const);
  return (
    <form class="record-filters no-print" action="/record/compare">
      <input type="hidden" name="about" value={about} />
      {visit.isPast && <input type="hidden" name="asOf" value={visit.position} />}
      <Select visit={visit} name="from" label={compare.earlier} options={options} value={String(earlier.position)} />
      <Select visit={visit} name="to" label={compare.later} options={options} value={String(later.position)} />
      <div class="acts">
        <button class="btn">{compare.submit}</button>
      </div>
    </form>
  );
}

/** Repeats the selected entries in full, because the drop-downs are too narrow for a whole sentence. */
function SelectedEntries({ visit, seen }: Props) {
  const { compare } = visit.words.record;
  return (
    <>
      {(['earlier', 'later'] as const).map((which) => {
        const line = seen.lines.find(({ position }) => position === seen[which].position);
        return line && <p class="soft">{`${compare[which]}: ${toPlainText(line.sentence)}`}</p>;
      })}
    </>
  );
}

function ChangedFactsTable({ visit, seen: { earlier, later } }: Props) {
  const { compare } = visit.words.record;
  const [before, after] = [earlier.facts, later.facts];
  if (!before || !after)
    return <p>{compare.unseen({ moment: visit.say.dayAndTime((before ? later : earlier).time) })}</p>;
  const changed = (Object.keys(after) as Fact[]).filter((fact) => before[fact] !== after[fact]);
  if (changed.length === 0) return <p>{compare.same}</p>;
  return (
    <table class="changes">
      <thead>
        <tr>
          <td />
          <th scope="col">{visit.say.dayAndTime(earlier.time)}</th>
          <th scope="col">{visit.say.dayAndTime(later.time)}</th>
        </tr>
      </thead>
      <tbody>
        {changed.map((fact) => (
          <tr>
            <th scope="row">{compare.facts[fact]}</th>
            {TEXTS.has(fact) ? (
              <td colSpan={2} class="written">
                <TextDiff visit={visit} from={before[fact] ?? ''} to={after[fact] ?? ''} />
              </td>
            ) : (
              <>
                <td>{before[fact] || '–'}</td>
                <td>
                  <b>{after[fact] || '–'}</b>
                </td>
              </>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function ComparePage(props: Props) {
  const { visit, seen } = props;
  const { record } = visit.words;
  const { about, subject, earlier, between } = seen;
  return (
    <div class="record">
      <Headline>
        <Phrase of={record.compare.headline({ name: subject.name })} />
      </Headline>
      <MomentPicker {...props} />
      <SelectedEntries {...props} />
      <Section class="lead" title={record.compare.changed}>
        <ChangedFactsTable {...props} />
      </Section>
      <Section class="lead" title={record.compare.between}>
        <Pager
          visit={visit}
          next={between.before}
          path="/record"
          query={{ about, after: earlier.position }}
          param="before"
          label={record.older}
        />
        {between.lines.length === 0 && <p>{record.nothing}</p>}
        <LogEntriesByDay visit={visit} lines={between.lines.toReversed()} />
        <p>
          <a href={visit.to(recordPath({ about }))}>{record.openInRecord}</a>
        </p>
      </Section>
    </div>
  );
}
