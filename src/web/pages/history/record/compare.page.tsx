// What changed in a proposal, a protocol, a lot or the charter between two days, and the entries in between.
import { narrowToChange } from '#web/pages/community/charter/text-change.tsx';
import { listChangedFields } from '#web/pages/governance/proposals/text-fields.ts';
import { TextDiff, TextDiffKey } from '#web/kit/difference.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { describeSpan, SpanForm, type Moment, type Span } from '#web/kit/two-days.tsx';
import type { Visit } from '#web/visit.ts';
import type { Facts } from './facts.ts';
import { recordPath, type HistoryLines } from './histories.ts';
import { LogEntriesByDay } from './history.tsx';
import type { Subject } from './subjects.ts';
import { readsCommunity } from '#kernel';

export interface State {
  readonly moment: Moment;
  /** Undefined if the subject did not exist yet, or the reader may not see it as it was then. */
  readonly facts: Facts | undefined;
}

interface Comparison {
  readonly about: string;
  readonly subject: Subject;
  readonly span: Span;
  readonly isNew: boolean;
  readonly before: State;
  readonly after: State;
  readonly between: HistoryLines;
}

interface Props {
  readonly visit: Visit;
  readonly seen: Comparison;
}

function ChangedFacts({ visit, seen: { isNew, before, after } }: Props) {
  const { compare } = visit.words.record;
  const seesAll = readsCommunity(visit.viewer);
  if (!after.facts) return <p>{compare.notYet({ seesAll })}</p>;
  const changed = listChangedFields(before.facts ?? [], after.facts);
  const was = compare.moment(before.moment);
  const is = compare.moment(after.moment);
  const showChange = (change: (typeof changed)[number]) => {
    if (!before.facts) return <td class="written">{change.text}</td>;
    if (!change.isLong)
      return [<td data-label={was}>{change.replaces || '–'}</td>, <td data-label={is}>{change.text || '–'}</td>];
    const [from, to] = narrowToChange(change);
    return (
      <td colSpan={2} class="written">
        <TextDiff visit={visit} from={from} to={to} />
      </td>
    );
  };
  return (
    <>
      {isNew && <p>{compare.isNew({ seesAll })}</p>}
      {changed.length === 0 ? (
        <p>{isNew ? compare.sameSince : compare.same}</p>
      ) : (
        <table class="changes">
          <thead>
            <tr>
              <td />
              {before.facts && <th scope="col">{was}</th>}
              <th scope="col">{is}</th>
            </tr>
          </thead>
          <tbody>
            {changed.map((change) => (
              <tr>
                <th scope="row">{change.label}</th>
                {showChange(change)}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {before.facts && changed.some(({ isLong }) => isLong) && <TextDiffKey visit={visit} />}
    </>
  );
}

export function ComparePage(props: Props) {
  const { visit, seen } = props;
  const { record } = visit.words;
  const { about, subject, span, between } = seen;
  return (
    <div class="record">
      <Headline detail={`${describeSpan(visit, span)} ${record.compare.asRecorded}`}>
        <Phrase of={record.compare.headline({ name: subject.name })} />
      </Headline>
      <SpanForm visit={visit} span={span}>
        <input type="hidden" name="about" value={about} />
      </SpanForm>
      <Section title={record.compare.changed}>
        <ChangedFacts {...props} />
      </Section>
      <Section id="between" title={record.compare.between}>
        {between.lines.length === 0 && <p>{record.nothing}</p>}
        <LogEntriesByDay visit={visit} lines={between.lines} />
        <p class="acts no-print">
          <Pager
            visit={visit}
            next={between.before}
            query={visit.query}
            param="before"
            anchor="between"
            label={record.older}
            inline
            button
          />
          <a href={visit.to(recordPath({ about }))}>{record.openInRecord}</a>
          {subject.path && <a href={visit.to(subject.path)}>{record.itsPage}</a>}
        </p>
      </Section>
    </div>
  );
}
